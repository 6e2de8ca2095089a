"""The technical supervisor's visits: what was seen, and what was found."""

from django.core.exceptions import ValidationError
from django.db import models
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from actionplans.models.plan import ActionPlan
from council.models import ProgramYear
from filing.access import not_withheld_from
from filing.append_only import AppendOnlyQuerySet
from filing.models import StoredFile
from persian import jalali
from persian.digits import localised
from persian.fields import NormalisedTextField, optional_link, user_link


class SupervisionVisitQuerySet(AppendOnlyQuerySet):
    def visible_to(self, user):
        """The public sees visits to approved plans."""
        if user.has_perm("actionplans.view_supervisionvisit"):
            return self
        return self.filter(plans__approved_by__isnull=False, withdrawal__isnull=True).distinct()

    def with_file_for(self, user):
        """Visits whose file this user may open: released ones for everybody who sees the visit."""
        visits = self.visible_to(user).filter(not_withheld_from(user))
        return visits if user.has_perm("actionplans.view_supervisionvisit") else visits.filter(is_file_public=True)


class StandingVisits(models.Manager.from_queryset(SupervisionVisitQuerySet)):
    """A withdrawn visit counts nowhere, and stays in ``ever``."""

    def get_queryset(self):
        return super().get_queryset().filter(withdrawal__isnull=True)


class SupervisionVisit(models.Model):
    """One visit of the supervisor to one plan or several of a year. Append-only: a mistaken one is withdrawn."""

    year = models.ForeignKey(ProgramYear, on_delete=models.PROTECT, related_name="visits", verbose_name=_("year"))
    visited_on = models.DateField(_("visit date"))
    plans = models.ManyToManyField(ActionPlan, related_name="visits", verbose_name=_("action plans"))
    findings = NormalisedTextField(_("findings"))
    findings_en = NormalisedTextField(_("findings in English"), blank=True)
    file = optional_link(StoredFile, _("file"), related_name="+")
    is_file_public = models.BooleanField(_("public file"), default=False)
    by = user_link(_("by"), editable=False)
    at = models.DateTimeField(_("recorded at"), default=timezone.now, editable=False)

    objects = StandingVisits()
    ever = SupervisionVisitQuerySet.as_manager()

    class Meta:
        verbose_name = _("supervision visit")
        verbose_name_plural = _("supervision visits")
        ordering = ["-visited_on", "-pk"]
        permissions = [("record_visit", _("Can record a supervision visit"))]

    def __str__(self):
        return _("visit on %(day)s") % {"day": jalali.format_day(self.visited_on)}

    def clean(self):
        """Not in the future, not before the year; only while the year runs. (Its plans are checked by the service.)"""
        if self.year_id is None or self.visited_on is None:
            return
        year = self.year
        if year.state != ProgramYear.State.RUNNING:
            raise ValidationError(
                _("Visits can be recorded only while the year is in progress. The year %(year)s is %(state)s.")
                % {"year": localised(year.year), "state": year.get_state_display()}
            )
        if self.visited_on > jalali.today():
            raise ValidationError(
                {"visited_on": _("The date is in the future. Record the visit after it has taken place.")}
            )
        if self.visited_on < year.start:
            raise ValidationError(
                {"visited_on": _("The date is before programme year %(year)s.") % {"year": localised(year.year)}}
            )

    @property
    def key(self):
        """The natural key: year, day, and the how-manieth visit of that day."""
        ordinal = SupervisionVisit.ever.filter(year=self.year_id, visited_on=self.visited_on, pk__lte=self.pk).count()
        return f"{self.year.year}/visit@{self.visited_on.isoformat()}#{ordinal}"


class VisitWithdrawal(models.Model):
    """Marks a visit as entered by mistake. The audit log says who did so, when and why."""

    visit = models.OneToOneField(SupervisionVisit, on_delete=models.CASCADE, related_name="withdrawal")

    class Meta:
        verbose_name = _("withdrawn visit")
        verbose_name_plural = _("withdrawn visits")
        default_permissions = ()

    def __str__(self):
        return str(self.visit)
