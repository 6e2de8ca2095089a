"""Who acts for an institution without a seat on the council: a buyer's purchasing officer, a union's clerk."""

from django.db import models
from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from accounts.domain.lookups import shared_lookup
from core.db import periods
from core.db.constraints import once
from council.models.institution import Institution
from persian.fields import NormalisedCharField, required_link, user_link


class InstitutionAgentQuerySet(models.QuerySet):
    def current(self):
        return self.filter(periods.in_force(timezone.now(), start=None, end="left_at", end_included=False))

    def institutions_of(self, user):
        """The keys of the institutions that this person acts for now; none of a stranger. For use inside a query."""
        if not user.is_authenticated:
            return self.none().values("institution_id")
        return self.current().filter(user=user).values("institution_id")


class InstitutionAgent(models.Model):
    """A person who acts for an institution in the market, from when to when. It gives no seat and no vote."""

    institution = required_link(Institution, _("institution"), related_name="agents")
    user = user_link(_("person"), related_name="agencies")
    position = NormalisedCharField(_("position"), max_length=80, blank=True)
    joined_at = models.DateTimeField(_("since"), default=timezone.now, editable=False)
    left_at = models.DateTimeField(_("until"), null=True, blank=True, editable=False)
    is_sample = models.BooleanField(_("sample"), default=False, editable=False)

    objects = InstitutionAgentQuerySet.as_manager()

    class Meta:
        verbose_name = _("institution representative")
        verbose_name_plural = _("institution representatives")
        ordering = ["joined_at", "pk"]
        constraints = [
            once(
                ["institution", "user"],
                "institutionagent_once_at_a_time",
                _("This person already represents the institution."),
                condition=Q(left_at__isnull=True),
            )
        ]

    def __str__(self):
        return str(self.user)

    @property
    def key(self):
        """How the book names it: the institution, and the person by number."""
        return f"{self.institution.key}/{self.user_id}"


@shared_lookup
def represented_institutions(user: object) -> list[int]:
    """As a list, so that filtering by it costs no query if it is empty."""
    return [row["institution_id"] for row in InstitutionAgent.objects.institutions_of(user)]
