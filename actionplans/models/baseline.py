"""Baselines: what the council approved, frozen. The public sees the one in force, never the draft."""

from django.db import models
from django.db.models import F, Q
from django.utils.translation import gettext_lazy as _

from actionplans.models.indicator import Indicator
from actionplans.models.plan import TITLE_LENGTH, WEIGHT, ActionPlan, Activity
from core.db.constraints import always, once
from council.models import Decision
from filing.append_only import AppendOnlyQuerySet
from persian.fields import NormalisedCharField, NormalisedTextField, QuotingJSONField, required_link
from persian.pairs import in_language


class BaselineQuerySet(AppendOnlyQuerySet):
    def in_force(self, day):
        """For each plan the newest baseline with ``in_force_on`` up to ``day``."""
        newer = Baseline.objects.filter(
            plan=models.OuterRef("plan"), in_force_on__lte=day, version__gt=models.OuterRef("version")
        )
        return self.filter(in_force_on__lte=day).exclude(models.Exists(newer))


class HoldingBaselines(models.Manager.from_queryset(BaselineQuerySet)):
    """Those whose decision holds. What the council took back stays in ``ever``, and counts nowhere."""

    def get_queryset(self):
        return super().get_queryset().filter(decision__revocation__isnull=True)


class HoldingRows(models.Manager.from_queryset(AppendOnlyQuerySet)):
    """The same for what stands in baselines."""

    def get_queryset(self):
        return super().get_queryset().filter(baseline__decision__revocation__isnull=True)


class Baseline(models.Model):
    plan = required_link(ActionPlan, _("action plan"), related_name="baselines")
    version = models.PositiveSmallIntegerField(_("version"))
    weight = models.DecimalField(_("plan weight"), **WEIGHT)
    decision = required_link(Decision, _("decision"), related_name="baselines")
    in_force_on = models.DateField(_("effective date"))

    objects = HoldingBaselines()
    ever = BaselineQuerySet.as_manager()

    class Meta:
        verbose_name = _("approved version")
        verbose_name_plural = _("approved versions")
        ordering = ["plan", "version"]
        constraints = [
            once(["plan", "version"], "baseline_version_once"),
            always(Q(version__gte=1), "baseline_version_from_1"),
            always(Q(weight__gte=0, weight__lte=100), "baseline_weight_within_0_100"),
        ]

    def __str__(self):
        return _("%(plan)s, approved version %(version)d") % {"plan": self.plan, "version": self.version}

    @property
    def key(self):
        return f"{self.plan.key}/b{self.version}"


class BaselineWords(models.Model):
    """The plan's own words as they were approved with a baseline. What was a slip in them stands in the corrections."""

    baseline = models.OneToOneField(Baseline, on_delete=models.PROTECT, related_name="words")
    title = NormalisedCharField(_("title"), max_length=TITLE_LENGTH)
    title_en = NormalisedCharField(_("title in English"), max_length=TITLE_LENGTH, blank=True)
    objective = NormalisedTextField(_("objective"), blank=True)
    objective_en = NormalisedTextField(_("objective in English"), blank=True)
    # The institution's key and names, or {} for a plan without one. NULL: the baseline is older than this column.
    lead = QuotingJSONField(_("lead institution"), null=True, blank=True)

    objects = HoldingRows()
    ever = AppendOnlyQuerySet.as_manager()

    class Meta:
        verbose_name = _("wording of an approved version")
        verbose_name_plural = _("wording of an approved version")
        ordering = ["baseline"]

    def __str__(self):
        return in_language(self.title, self.title_en)


class BaselineActivity(models.Model):
    """One activity as it was approved: weight, dates and title are copies, so that later drafts cannot reach them."""

    baseline = models.ForeignKey(Baseline, on_delete=models.PROTECT, related_name="activities")
    activity = models.ForeignKey(Activity, on_delete=models.PROTECT, related_name="baseline_rows")
    title = NormalisedCharField(_("title"), max_length=TITLE_LENGTH)
    title_en = NormalisedCharField(_("title in English"), max_length=TITLE_LENGTH, blank=True)
    weight = models.DecimalField(_("weight"), **WEIGHT)
    start = models.DateField(_("start"))
    finish = models.DateField(_("finish"))
    profile = models.CharField(_("profile"), max_length=9, choices=Activity.Profile.choices)
    # NULL: the baseline is older than these columns.
    done_when = NormalisedTextField(_("done when"), null=True, blank=True)
    done_when_en = NormalisedTextField(_("done when, in English"), null=True, blank=True)
    has_dates = models.BooleanField(_("dates were given"), null=True, editable=False)

    objects = HoldingRows()
    ever = AppendOnlyQuerySet.as_manager()

    class Meta:
        verbose_name = _("activity in an approved version")
        verbose_name_plural = _("activities in an approved version")
        ordering = ["baseline", "activity__number"]
        constraints = [
            once(["baseline", "activity"], "baselineactivity_once"),
            always(Q(weight__gte=0, weight__lte=100), "baselineactivity_weight_within_0_100"),
            always(Q(finish__gte=F("start")), "baselineactivity_start_before_finish"),
        ]

    def __str__(self):
        return in_language(self.title, self.title_en)

    @property
    def key(self):
        return f"{self.baseline.key}/{self.activity.number}"


class BaselineTarget(models.Model):
    """One indicator's target as it was approved."""

    baseline = models.ForeignKey(Baseline, on_delete=models.PROTECT, related_name="targets")
    indicator = required_link(Indicator, _("indicator"), related_name="baseline_rows")
    target = models.DecimalField(_("target"), max_digits=18, decimal_places=2)

    objects = HoldingRows()
    ever = AppendOnlyQuerySet.as_manager()

    class Meta:
        verbose_name = _("target in an approved version")
        verbose_name_plural = _("targets in an approved version")
        ordering = ["baseline", "indicator__number"]
        constraints = [once(["baseline", "indicator"], "baselinetarget_once")]

    def __str__(self):
        return str(self.target)
