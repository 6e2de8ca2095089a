"""The scan behind a decision that was taken outside the portal, up to the day of setup."""

from django.db import models
from django.utils.translation import gettext_lazy as _

from accounts.domain.current_user import AnyUser
from council.models.decision import Decision
from council.models.institution import Seat
from filing.models import StoredFile
from persian.fields import required_link
from persian.jalali import today


class PaperMinutesQuerySet(models.QuerySet):
    def visible_to(self, user: AnyUser) -> PaperMinutesQuerySet:
        """Council members and staff see every scan; the public sees the released ones of decisions in force."""
        if user.has_perm("council.view_decision"):
            return self
        visible = models.Q(is_public=True, decision__revocation=None)
        if user.is_authenticated:
            visible |= models.Q(models.Exists(Seat.objects.in_force(today()).filter(user=user)))
        return self.filter(visible)


class PaperMinutes(models.Model):
    """The paper's number, the scan's hash and the recording office are frozen in ``Decision.paper``."""

    decision = models.OneToOneField(
        Decision, on_delete=models.CASCADE, related_name="paper_minutes", verbose_name=_("decision"), editable=False
    )
    scan = required_link(StoredFile, _("scan of the signed minutes"), related_name="+", editable=False)
    is_public = models.BooleanField(_("the scan is public"), default=False)

    objects = PaperMinutesQuerySet.as_manager()

    class Meta:
        verbose_name = _("paper minutes")
        verbose_name_plural = _("paper minutes")
        ordering = ["-pk"]

    def __str__(self) -> str:
        return str(self.decision)
