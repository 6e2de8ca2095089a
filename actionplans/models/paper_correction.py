"""A correction of what the office copied from paper minutes."""

from django.db import models
from django.db.models import Q
from django.utils import timezone

from accounts.domain.current_user import AnyUser
from actionplans.models.plan import ActionPlan
from core.db.constraints import always
from core.governance import gettext_lazy as _
from council.models import Decision, ProgramYear
from filing.models import StoredFile
from persian.fields import NormalisedTextField, QuotingJSONField, optional_link, required_link, user_link


class PaperCorrectionQuerySet(models.QuerySet):
    def pending(self) -> PaperCorrectionQuerySet:
        return self.filter(state=PaperCorrection.State.PENDING)

    def in_force(self) -> PaperCorrectionQuerySet:
        return self.filter(state=PaperCorrection.State.APPLIED, decision__revocation=None)

    def visible_to(self, user: AnyUser) -> PaperCorrectionQuerySet:
        return self if user.has_perm("council.view_decision") else self.in_force()

    def with_file_for(self, user: AnyUser) -> PaperCorrectionQuerySet:
        """An applied correction's scan can also be opened through its ``PaperMinutes``."""
        return self if user.has_perm("council.view_decision") else self.none()


class PaperCorrection(models.Model):
    """Applying it records ``decision``, a second paper entry with the date of ``original``.

    ``payload``: the plan's amendment, or ``{"decided_on": …}``. ``weights``: those of other plans, by primary key.
    ``changes``: the old and new values in both languages (``actionplans.domain.paper.changes``).
    """

    class Kind(models.TextChoices):
        AMEND = "amend", _("Mistyped from the paper")
        ADD = "add", _("Forgotten plan added")
        STRIKE = "strike", _("Plan struck out")
        DATE = "date", _("Date of the paper corrected")
        REVOKE = "revoke", _("Paper entry revoked")

    class State(models.TextChoices):
        PENDING = "pending", _("awaiting the supervisor")
        APPLIED = "applied", _("corrected")
        REJECTED = "rejected", _("rejected")
        WITHDRAWN = "withdrawn", _("withdrawn")

    year = required_link(ProgramYear, _("year"), related_name="paper_corrections")
    original = required_link(Decision, _("paper minutes"), related_name="paper_corrections")
    kind = models.CharField(_("type"), max_length=6, choices=Kind.choices)
    plan = optional_link(ActionPlan, _("action plan"), related_name="paper_corrections", on_delete=models.SET_NULL)
    payload = QuotingJSONField(default=dict, blank=True, editable=False)
    weights = models.JSONField(default=dict, blank=True, editable=False)
    changes = QuotingJSONField(default=list, blank=True, editable=False)
    reason = NormalisedTextField(_("reason"))
    scan = optional_link(StoredFile, _("scan of the signed minutes"), related_name="+")
    state = models.CharField(_("status"), max_length=9, choices=State.choices, default=State.PENDING)
    recorded_by = user_link(_("recorded by"), editable=False)
    recorded_at = models.DateTimeField(_("recorded at"), default=timezone.now, editable=False)
    reviewed_by = user_link(_("reviewed by"), null=True, blank=True, editable=False)
    note = NormalisedTextField(_("note"), blank=True)
    decision = models.OneToOneField(
        Decision, models.PROTECT, null=True, blank=True, related_name="paper_correction", verbose_name=_("decision")
    )

    objects = PaperCorrectionQuerySet.as_manager()

    class Meta:
        verbose_name = _("correction of a paper entry")
        verbose_name_plural = _("corrections of paper entries")
        ordering = ["pk"]
        default_permissions = ()
        constraints = [
            always(
                Q(state="applied", decision__isnull=False) | (~Q(state="applied") & Q(decision__isnull=True)),
                "papercorrection_applied_by_decision",
            )
        ]

    def __str__(self) -> str:
        return f"{self.get_kind_display()}: {self.plan or self.year}"

    @property
    def revokes_amendment(self) -> bool:
        """Every other correction has the year's approval as its ``original``."""
        return bool(self.original.is_paper_amendment)

    @property
    def key(self) -> str:
        return f"{self.year.year}/c{self.pk}"
