"""The time between a firm's leaving and its rejoining, and the ways in which a member reaches the secretariat."""

from django.db import models
from django.db.models import F, Q
from django.utils.translation import gettext_lazy as _

from core.db.constraints import always


class Channel(models.TextChoices):
    """How a member gave what staff entered for it."""

    PAPER = "paper", _("on paper")
    PHONE = "phone", _("by phone")
    IN_PERSON = "in_person", _("in person")


class MembershipGap(models.Model):
    """The firm was no member from ``left_on`` until the day before ``rejoined_on``."""

    firm = models.ForeignKey("members.Firm", on_delete=models.CASCADE, related_name="gaps", verbose_name=_("firm"))
    left_on = models.DateField(_("left on"))
    rejoined_on = models.DateField(_("rejoined on"))

    class Meta:
        verbose_name = _("gap in a membership")
        verbose_name_plural = _("gaps in memberships")
        ordering = ["left_on", "pk"]
        default_permissions = ()
        constraints = [always(Q(rejoined_on__gte=F("left_on")), "membershipgap_left_before_rejoined")]

    def __str__(self) -> str:
        return f"{self.firm_id}: {self.left_on}/{self.rejoined_on}"
