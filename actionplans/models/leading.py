"""What a plan's lead institution sends to the facilitator: an activity's progress or an indicator's value."""

from typing import Any

from django.core.exceptions import ValidationError
from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from accounts.domain.current_user import AnyUser
from actionplans.models.indicator import Indicator
from actionplans.models.plan import Activity
from actionplans.models.progress import IndicatorReading, ProgressEntry
from core.db.constraints import always
from council.models import Institution, InstitutionAgent, ProgramYear, Seat
from filing.models import StoredFile
from persian.fields import NormalisedTextField, optional_link, required_link, user_link
from persian.jalali import today


def institutions_of(user: AnyUser) -> models.QuerySet[Institution]:
    """The institutions that the user represents today, as an appointed agent or through a council seat."""
    if not user.is_authenticated:
        return Institution.objects.none()
    agencies = InstitutionAgent.objects.institutions_of(user)
    seats = Seat.objects.in_force(today()).filter(user=user, institution__isnull=False).values("institution")
    return Institution.objects.filter(Q(pk__in=agencies) | Q(pk__in=seats))


def definition_of(indicator: Indicator) -> str:
    return f"{indicator.title} ({indicator.unit})"


class LeadReportQuerySet(models.QuerySet["LeadReport"]):
    def visible_to(self, user: AnyUser) -> LeadReportQuerySet:
        """Only for users who record progress, and representatives of the sending institution."""
        if user.has_perm("actionplans.record_progress"):
            return self
        return self.filter(institution__in=institutions_of(user).values("pk"))

    def of_year(self, year: ProgramYear) -> LeadReportQuerySet:
        rows = self.filter(Q(activity__plan__year=year) | Q(indicator__plan__year=year))
        return rows.select_related("activity__plan__year", "indicator__plan__year", "institution", "sent_by")

    def waiting(self) -> LeadReportQuerySet:
        """Reports awaiting acceptance or dismissal."""
        return self.filter(state=LeadReport.State.SENT)


class LeadReport(models.Model):
    """A lead institution's report on an activity or an indicator. It affects no figure and is never public.

    The facilitator accepts it into an entry or reading, verified like any other, or dismisses it with an ``answer``.
    """

    class State(models.TextChoices):
        SENT = "sent", _("sent")
        TAKEN = "taken", pgettext_lazy("state of what was sent", "accepted")
        PASSED = "passed", pgettext_lazy("state of what was sent", "dismissed")
        WITHDRAWN = "withdrawn", pgettext_lazy("state of what was sent", "withdrawn")

    TRANSITIONS: dict[str, set[str]] = {
        State.SENT: {State.TAKEN, State.PASSED, State.WITHDRAWN},
        State.TAKEN: set(),
        State.PASSED: set(),
        State.WITHDRAWN: set(),
    }

    activity = optional_link(Activity, _("activity"), related_name="lead_reports")
    indicator = optional_link(Indicator, _("indicator"), related_name="lead_reports")
    institution = required_link(Institution, _("lead institution"), related_name="lead_reports")
    text = NormalisedTextField(_("what was done"), blank=True)
    percent = models.DecimalField(
        _("percent complete"),
        max_digits=5,
        decimal_places=2,
        null=True,
        blank=True,
        validators=[MinValueValidator(0), MaxValueValidator(100)],
    )
    value = models.DecimalField(_("value"), max_digits=18, decimal_places=2, null=True, blank=True)
    # The indicator's title and unit when the value was sent; an amendment may change them.
    definition = models.TextField(_("indicator"), blank=True, default="", db_default="", editable=False)
    file = optional_link(StoredFile, _("file"), related_name="+")
    sent_by = user_link(_("sent by"), editable=False)
    sent_at = models.DateTimeField(_("sent at"), default=timezone.now, editable=False)
    state = models.CharField(_("status"), max_length=9, choices=State.choices, default=State.SENT, editable=False)
    entry = optional_link(ProgressEntry, _("progress report"), related_name="lead_reports", editable=False)
    reading = optional_link(IndicatorReading, _("indicator reading"), related_name="lead_reports", editable=False)
    answer = NormalisedTextField(_("answer"), blank=True, editable=False)
    answered_by = user_link(_("answered by"), null=True, blank=True, editable=False)
    answered_at = models.DateTimeField(_("answered at"), null=True, blank=True, editable=False)
    row_version = models.PositiveIntegerField(default=0, editable=False)

    objects = LeadReportQuerySet.as_manager()

    class Meta:
        verbose_name = _("report from a lead institution")
        verbose_name_plural = _("reports from lead institutions")
        ordering = ["-pk"]
        indexes = [models.Index(fields=["state", "activity"], name="leadreport_waiting")]
        constraints = [
            always(
                Q(percent__gte=0, percent__lte=100),
                "leadreport_percent_within_0_100",
                _("Progress must be between 0 and 100 percent."),
            ),
            always(
                Q(activity__isnull=False, percent__isnull=False, indicator=None, value=None, reading=None)
                | Q(indicator__isnull=False, value__isnull=False, activity=None, percent=None, entry=None),
                "leadreport_has_one_subject",
            ),
            always(
                Q(state="taken", entry__isnull=False)
                | Q(state="taken", reading__isnull=False)
                | (~Q(state="taken") & Q(entry=None, reading=None)),
                "leadreport_taken_into_an_entry",
            ),
            always(
                ~Q(state="passed") | ~Q(answer=""),
                "leadreport_passed_over_with_a_word",
                _("Write a reply telling the sender why."),
            ),
        ]

    def __str__(self) -> str:
        return f"{self.institution}: {self.subject}"

    def clean(self) -> None:
        if self.activity_id:
            required = models.Field.default_error_messages["blank"]
            if missing := {name: required for name in ("text", "percent") if getattr(self, name) in ("", None)}:
                raise ValidationError(missing)

    @property
    def subject(self) -> Any:
        """The activity or the indicator."""
        return self.activity or self.indicator

    @property
    def row_prefix(self) -> str:
        """The form prefix of its subject on the progress pages."""
        return f"a{self.activity_id}" if self.activity_id else f"i{self.indicator_id}"

    @property
    def is_redefined(self) -> bool:
        return self.indicator is not None and self.definition != definition_of(self.indicator)

    @property
    def key(self) -> str:
        """The natural key: the subject and the report's sequence number."""
        ordinal = self.subject.lead_reports.filter(pk__lte=self.pk).count()
        return f"{self.subject.key}/lead#{ordinal}"
