"""An adopted decision that did not hold: it stays as it is, and a row of its own says why it was taken back."""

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
    """Takes an adopted decision back before its minutes are published; later only a further decision does. Append-only.

    From then on nothing rests on the decision: ``Decision.objects.adopted()`` knows it no more. Its number stays taken.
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
