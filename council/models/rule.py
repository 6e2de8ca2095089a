"""The rule under which the council decides."""

import datetime as dt
from fractions import Fraction
from typing import Any

from django.core.validators import MinValueValidator
from django.db import models
from django.db.models import F, Q
from django.utils.translation import gettext_lazy as _

from core.db import periods
from core.db.constraints import always
from persian.jalali import format_day


class CouncilRuleQuerySet(models.QuerySet):
    def in_force(self, day: dt.date) -> Any:
        """The rule that holds on ``day``: the newest that began by then; None before the first. One query."""
        return self.filter(periods.in_force(day, end=None)).order_by("-valid_from").first()


class CouncilRule(models.Model):
    """How many must be there and how many must agree. Dated, because rules change.

    A quorum is reached when at least its fraction of the voting seats is present; a decision passes when more than the
    majority fraction of the votes cast (for and against) is for it;
    at a tie the chair's vote decides if the rule says so.
    """

    valid_from = models.DateField(_("effective from"), unique=True)
    quorum_numerator = models.PositiveSmallIntegerField(_("quorum: at least"), validators=[MinValueValidator(1)])
    quorum_denominator = models.PositiveSmallIntegerField(_("quorum: of every"), validators=[MinValueValidator(1)])
    second_call_numerator = models.PositiveSmallIntegerField(
        _("second-call quorum: at least"), validators=[MinValueValidator(1)]
    )
    second_call_denominator = models.PositiveSmallIntegerField(
        _("second-call quorum: of every"), validators=[MinValueValidator(1)]
    )
    majority_numerator = models.PositiveSmallIntegerField(
        _("majority: more than"), default=1, validators=[MinValueValidator(1)]
    )
    majority_denominator = models.PositiveSmallIntegerField(
        _("majority: of every"), default=2, validators=[MinValueValidator(1)]
    )
    chair_casting_vote = models.BooleanField(_("the chair has a casting vote"), default=False)
    interested_count = models.BooleanField(
        _("members who declare an interest count towards the quorum"),
        default=True,
        db_default=True,
        help_text=_("A member who has declared an interest in an item can never vote on it."),
    )
    is_sample = models.BooleanField(_("sample"), default=False, editable=False)

    objects = CouncilRuleQuerySet.as_manager()

    class Meta:
        verbose_name = _("voting rule for meetings")
        verbose_name_plural = _("voting rules for meetings")
        ordering = ["-valid_from"]
        constraints = [
            always(
                Q(quorum_numerator__gte=1, quorum_numerator__lte=F("quorum_denominator")),
                "councilrule_quorum_up_to_1",
                _("The quorum must be a fraction no greater than 1."),
            ),
            always(
                Q(second_call_numerator__gte=1, second_call_numerator__lte=F("second_call_denominator")),
                "councilrule_second_call_up_to_1",
                _("The second-call quorum must be a fraction no greater than 1."),
            ),
            always(
                Q(majority_numerator__gte=1, majority_numerator__lt=F("majority_denominator")),
                "councilrule_majority_below_1",
                _("The majority must be a fraction less than 1. More than that share must vote in favour."),
            ),
        ]

    def __str__(self) -> str:
        return _("Rule from %(day)s") % {"day": format_day(self.valid_from)}

    def quorum(self, call: int) -> Fraction:
        """The share of voting seats that must be present at the first (1) or second (2) call."""
        if call == 2:
            return Fraction(self.second_call_numerator, self.second_call_denominator)
        return Fraction(self.quorum_numerator, self.quorum_denominator)

    @property
    def majority(self) -> Fraction:
        return Fraction(self.majority_numerator, self.majority_denominator)

    @property
    def key(self) -> str:
        return self.valid_from.isoformat()
