"""What must be true before the cluster's running can pass on, and how near it was on a day."""

import datetime as dt
from decimal import Decimal

from django.core.exceptions import ValidationError
from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.db.models import Case, OuterRef, Q, Subquery, When
from django.utils import timezone
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from actionplans.registries import measures
from core.db.constraints import always
from council.models import Decision
from council.models.cluster import in_language
from council.registries import subjects
from filing.append_only import AppendOnlyQuerySet
from filing.captions import get_public_caption, refuse_new_number_in_caption
from filing.models import StoredFile
from persian.fields import NormalisedCharField, NormalisedTextField, optional_link, required_link, user_link
from persian.jalali import format_day, today
from persian.pairs import shown

BEST = 4  # the highest score
USUAL_THRESHOLD = 3
HALF_YEAR = dt.timedelta(days=183)
CLOSES_HANDOVER = Q(handover_closing__isnull=False)


class CriterionQuerySet(models.QuerySet):
    def visible_to(self, user):
        """The criteria are public, also those that the council has yet to confirm: the page says so."""
        return self

    def with_newest(self, day):
        """Add ``score`` and ``scored_on``: the newest assessment up to ``day``, None before the first."""
        newest = Assessment.objects.filter(criterion=OuterRef("pk"), as_of__lte=day).order_by("-as_of", "-pk")
        return self.annotate(score=Subquery(newest.values("score")[:1]), scored_on=Subquery(newest.values("as_of")[:1]))

    def with_counts(self, day):
        """Add ``count``: what the portal counts for the criterion in the half year up to ``day``; None for nothing."""
        first = day - HALF_YEAR
        whens = [When(counted=one.key, then=one.expression(None, first, day)) for one in measures.general()]
        inexact = [one for one in measures.general() if one.minimum]
        minimums = [When(counted=one.key, then=one.minimum(None, first, day)) for one in inexact]
        return self.annotate(
            count=Case(*whens, default=None, output_field=models.DecimalField()),
            count_is_minimum=Case(*minimums, default=False),
        )


class Criterion(models.Model):
    """One condition of the hand-over. Until a decision confirms it, it says «to be confirmed by the council».

    ``threshold`` is the score from which it is met; empty until the council sets it, and then nothing meets it.
    """

    key = models.SlugField(_("key"), max_length=60, unique=True)
    order = models.PositiveSmallIntegerField(_("position in the list"), unique=True)
    text = NormalisedCharField(_("criterion"), max_length=300)
    text_en = NormalisedCharField(_("criterion in English"), max_length=300, blank=True)
    source = NormalisedCharField(_("origin"), max_length=300, blank=True)
    source_en = NormalisedCharField(_("origin, in English"), max_length=300, blank=True)
    weight = models.DecimalField(
        _("weight"),
        max_digits=5,
        decimal_places=2,
        validators=[MinValueValidator(Decimal("0.01")), MaxValueValidator(100)],
    )
    must_have = models.BooleanField(_("required"), default=False)
    threshold = models.PositiveSmallIntegerField(
        _("pass score"),
        null=True,
        blank=True,
        default=USUAL_THRESHOLD,
        validators=[MinValueValidator(1), MaxValueValidator(BEST)],
    )
    measure = NormalisedCharField(_("what is assessed"), max_length=300, blank=True)
    measure_en = NormalisedCharField(_("what is assessed, in English"), max_length=300, blank=True)
    counted = models.CharField(_("counted automatically"), max_length=40, blank=True, default="", db_default="")
    confirmed_by = optional_link(Decision, _("confirmed by"), related_name="criteria", editable=False)
    is_sample = models.BooleanField(_("sample"), default=False, editable=False)
    row_version = models.PositiveIntegerField(default=0, editable=False)

    objects = CriterionQuerySet.as_manager()

    class Meta:
        verbose_name = _("handover criterion")
        verbose_name_plural = _("handover criteria")
        ordering = ["order"]
        permissions = [("confirm_criterion", _("Can record the council’s confirmation of criteria"))]
        constraints = [
            always(
                Q(threshold__isnull=True) | Q(threshold__gte=1, threshold__lte=BEST),
                "criterion_threshold_within_1_4",
                _("The pass score must be 1, 2, 3 or 4. Leave it blank if unknown."),
            ),
            always(
                Q(weight__gt=0, weight__lte=100),
                "criterion_weight_within_0_100",
                _("The weight must be greater than 0 and no more than 100."),
            ),
        ]

    def __str__(self):
        return in_language(self.text, self.text_en)

    def clean(self):
        """The criteria are part of what the council votes on when it closes the handover."""
        subjects.require_unlocked(CLOSES_HANDOVER)

    shown_source = shown("source")
    shown_measure = shown("measure")

    @property
    def counted_words(self):
        """What the portal counts for it; empty when nobody counts that (any more)."""
        measure = measures.find(self.counted)
        return measure.label if measure else ""

    @property
    def is_open(self):
        """Whether its words, weight and threshold may still be edited: once confirmed, they are the council's."""
        return self.confirmed_by_id is None

    def is_met_by(self, score):
        """Whether a score meets it. Without a threshold nothing does; without a score it is not met."""
        return score is not None and self.threshold is not None and score >= self.threshold


class AssessmentQuerySet(AppendOnlyQuerySet):
    def visible_to(self, user):
        """Scores and their reasons are public; the files behind them are not (see ``AssessmentEvidence``)."""
        return self


class Assessment(models.Model):
    """The supervisor's score of a criterion for one day. Never edited: a correction is a new row."""

    criterion = required_link(Criterion, _("handover criterion"), related_name="assessments")
    as_of = models.DateField(_("as of"))
    score = models.PositiveSmallIntegerField(_("score"), validators=[MaxValueValidator(BEST)])
    note = NormalisedTextField(_("reason for this score"), max_length=2000)
    by = user_link(_("by"), editable=False)
    at = models.DateTimeField(_("at"), default=timezone.now, editable=False)

    objects = AssessmentQuerySet.as_manager()

    class Meta:
        verbose_name = _("assessment")
        verbose_name_plural = _("assessments")
        ordering = ["-as_of", "-pk"]
        permissions = [("assess_criterion", _("Can assess handover criteria"))]
        indexes = [models.Index(fields=["criterion", "-as_of", "-id"], name="assessment_newest")]
        constraints = [
            always(
                Q(score__gte=0, score__lte=BEST),
                "assessment_score_within_0_4",
                _("The score must be a whole number from 0 to 4."),
            )
        ]

    def __str__(self):
        return f"{self.criterion} · {format_day(self.as_of)}"

    @property
    def key(self):
        """The natural key: criterion, day, and the how-manieth assessment of that day."""
        same = Assessment.objects.filter(criterion=self.criterion_id, as_of=self.as_of, pk__lte=self.pk)
        return f"{self.criterion.key}@{self.as_of.isoformat()}#{same.count()}"

    def clean(self):
        if self.as_of is not None and self.as_of > today():
            raise ValidationError({"as_of": _("The date cannot be in the future. Assess the situation up to today.")})


class AssessmentEvidenceQuerySet(models.QuerySet):
    def visible_to(self, user):
        """The file itself: released evidence, or any for those who may view it. Caption and hash are public."""
        return self if user.has_perm("handover.view_assessmentevidence") else self.filter(is_public=True)


class AssessmentEvidence(models.Model):
    """A file behind an assessment. Private unless released; a typed caption and the hash are shown either way."""

    assessment = required_link(Assessment, _("assessment"), related_name="evidence")
    file = models.ForeignKey(StoredFile, on_delete=models.PROTECT, related_name="+", verbose_name=_("file"))
    caption = NormalisedCharField(_("caption"), max_length=200)
    is_public = models.BooleanField(_("public"), default=False)
    added_by = user_link(_("added by"), editable=False)
    added_at = models.DateTimeField(_("added at"), default=timezone.now, editable=False)

    objects = AssessmentEvidenceQuerySet.as_manager()

    class Meta:
        verbose_name = _("assessment evidence")
        verbose_name_plural = pgettext_lazy("handover", "assessment evidence")
        ordering = ["pk"]

    def __str__(self):
        return self.caption

    public_caption = property(get_public_caption)

    def clean(self):
        if self.file_id:
            refuse_new_number_in_caption(self)

    @property
    def key(self):
        return f"{self.assessment.key}/{self.file.sha256[:12]}"
