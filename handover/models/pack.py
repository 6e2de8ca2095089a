"""The hand-over pack: exports of everything, and roles that passed from one person to another."""

import uuid

from django.db import models
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from accounts.domain import roles
from core.db.constraints import always
from filing.append_only import AppendOnlyQuerySet
from filing.models import StoredFile
from persian.fields import user_link
from post.models import OrderedWork


class ExportQuerySet(models.QuerySet):
    def visible_to(self, user):
        """Its file holds what its creator may read, so other administrators see only that one is running."""
        if not user.has_perm("handover.export_portal"):
            return self.none()
        return self.filter(models.Q(by=user) | models.Q(state__in=Export.OPEN))


class Export(OrderedWork):
    """An export of all data and files; ``file`` is the ZIP, kept for a while."""

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    rows = models.PositiveBigIntegerField(_("rows"), default=0, editable=False)
    missing = models.PositiveIntegerField(_("missing files"), default=0, editable=False)
    file = models.ForeignKey(StoredFile, null=True, blank=True, on_delete=models.SET_NULL, related_name="+")

    objects = ExportQuerySet.as_manager()

    class Meta(OrderedWork.Meta):
        verbose_name = _("full export")
        verbose_name_plural = _("full exports")
        permissions = [
            ("export_portal", _("Can export all data and files")),
            ("read_pack", _("Can open the handover export")),
        ]


class RoleTransferQuerySet(AppendOnlyQuerySet):
    def visible_to(self, user):
        return self if user.has_perm("handover.view_roletransfer") else self.none()


class RoleTransfer(models.Model):
    """One role that passed from a person to another. Never changed: the way back is another row."""

    leaving = user_link(_("from"))
    arriving = user_link(_("to"))
    group = models.CharField(_("role"), max_length=150)
    by = user_link(_("by"))
    at = models.DateTimeField(_("at"), default=timezone.now, editable=False)

    objects = RoleTransferQuerySet.as_manager()

    class Meta:
        verbose_name = _("role transfer")
        verbose_name_plural = _("role transfers")
        ordering = ["-pk"]
        permissions = [("transfer_role", _("Can transfer roles from one person to another"))]
        constraints = [always(~models.Q(leaving=models.F("arriving")), "roletransfer_between_two_people")]

    def __str__(self):
        return f"{self.leaving} → {self.arriving}: {roles.word(self.group)}"

    @property
    def key(self):
        return str(self.pk)
