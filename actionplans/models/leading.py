"""What a plan's lead institution sends to the facilitator: a sentence, a percent and a file on one activity."""

from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from accounts.current_user import AnyUser
from actionplans.models.plan import Activity
from actionplans.models.progress import ProgressEntry
from core.db.constraints import always
from council.models import Institution, InstitutionAgent, Seat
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


class LeadReportQuerySet(models.QuerySet["LeadReport"]):
    def visible_to(self, user: AnyUser) -> "LeadReportQuerySet":
        """Only for users who record progress, and representatives of the sending institution."""
        if user.has_perm("actionplans.record_progress"):
            return self
        return self.filter(institution__in=institutions_of(user).values("pk"))

    def waiting(self) -> "LeadReportQuerySet":
        """Reports awaiting acceptance or dismissal."""
        return self.filter(state=LeadReport.State.SENT)


class LeadReport(models.Model):
    """A lead institution's report on an activity. It affects no figure and is never public.

    The facilitator accepts it into a progress entry, verified like any other, or dismisses it with an ``answer``.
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

    activity = required_link(Activity, _("activity"), related_name="lead_reports")
    institution = required_link(Institution, _("lead institution"), related_name="lead_reports")
    text = NormalisedTextField(_("what was done"))
    percent = models.DecimalField(
        _("percent complete"), max_digits=5, decimal_places=2, validators=[MinValueValidator(0), MaxValueValidator(100)]
    )
    file = optional_link(StoredFile, _("file"), related_name="+")
    sent_by = user_link(_("sent by"), editable=False)
    sent_at = models.DateTimeField(_("sent at"), default=timezone.now, editable=False)
    state = models.CharField(_("status"), max_length=9, choices=State.choices, default=State.SENT, editable=False)
    entry = optional_link(ProgressEntry, _("progress report"), related_name="lead_reports", editable=False)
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
                Q(state="taken", entry__isnull=False) | (~Q(state="taken") & Q(entry__isnull=True)),
                "leadreport_taken_into_an_entry",
            ),
            always(
                ~Q(state="passed") | ~Q(answer=""),
                "leadreport_passed_over_with_a_word",
                _("Write a reply telling the sender why."),
            ),
        ]

    def __str__(self) -> str:
        return f"{self.institution}: {self.activity}"

    @property
    def key(self) -> str:
        """The natural key: the activity and the report's sequence number."""
        ordinal = LeadReport.objects.filter(activity=self.activity_id, pk__lte=self.pk).count()
        return f"{self.activity.key}/lead#{ordinal}"
