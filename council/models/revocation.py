"""Revocations of adopted decisions. The decision's own row never changes."""

from django.db import models
from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from core.db.constraints import always
from council.models.decision import Decision
from filing.append_only import AppendOnlyQuerySet
from persian.direction import reference
from persian.fields import NormalisedTextField, user_link


class Revocation(models.Model):
    """Revokes a decision before its minutes are published; after that only a new decision can.

    Append-only. ``Decision.objects.adopted()`` excludes the decision, and its number is not reused.
    """

    decision = models.OneToOneField(
        Decision, on_delete=models.PROTECT, related_name="revocation", verbose_name=_("decision"), editable=False
    )
    reason = NormalisedTextField(_("reason"))
    by = user_link(_("by"), null=True, editable=False)
    at = models.DateTimeField(_("at"), default=timezone.now, editable=False)

    objects = AppendOnlyQuerySet.as_manager()

    class Meta:
        verbose_name = _("revocation of a decision")
        verbose_name_plural = _("revocations of decisions")
        ordering = ["-pk"]
        constraints = [always(~Q(reason=""), "revocation_has_reason", _("Give a reason for revoking the decision."))]

    def __str__(self) -> str:
        return _("revocation of decision %(number)s") % {"number": reference(self.decision.number)}
