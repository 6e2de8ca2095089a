"""Models for decisions by mail: the voting rule, ballots and votes."""

import datetime as dt
from fractions import Fraction

from django.core.exceptions import ValidationError
from django.core.validators import MinValueValidator
from django.db import models
from django.db.models import F, Q
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from accounts.models import User
from core.db import periods
from core.db.constraints import always, once
from council.models.decision import Decision
from council.models.institution import Seat
from council.models.voting import Vote
from persian.fields import NormalisedCharField, QuotingJSONField, optional_link, part_of, required_link, user_link
from persian.jalali import format_day, today
from post.models import Message


class MailRuleQuerySet(models.QuerySet["MailRule"]):
    def in_force(self, day: dt.date) -> MailRule | None:
        """The rule that holds on ``day``: the newest that began by then; None before the first. One query."""
        return self.filter(periods.in_force(day, end=None)).order_by("-valid_from").first()


class MailRule(models.Model):
    """The quorum and majority for decisions by mail. A change is a new row with its own start date.

    At least ``answers`` of the members with a vote have to answer. A decision passes when more than ``majority`` is for
    it, or everybody where that is one: of all members with a vote, or of those who voted for or against.
    """

    class Of(models.TextChoices):
        ALL = "all", _("of all voting members")
        CAST = "cast", _("of those voting for or against")

    valid_from = models.DateField(_("effective from"), unique=True)
    answers_numerator = models.PositiveSmallIntegerField(
        _("responses required: at least"), default=1, validators=[MinValueValidator(1)]
    )
    answers_denominator = models.PositiveSmallIntegerField(
        _("responses required: of every"), default=2, validators=[MinValueValidator(1)]
    )
    majority_numerator = models.PositiveSmallIntegerField(
        _("majority: more than"), default=1, validators=[MinValueValidator(1)]
    )
    majority_denominator = models.PositiveSmallIntegerField(
        _("majority: of every"),
        default=2,
        validators=[MinValueValidator(1)],
        help_text=_("More than this share must vote in favour. 1 of 1 means everyone."),
    )
    majority_of = models.CharField(_("majority basis"), max_length=4, choices=Of.choices, default=Of.ALL)
    is_sample = models.BooleanField(_("sample"), default=False, editable=False)

    objects = MailRuleQuerySet.as_manager()

    class Meta:
        verbose_name = _("rule for voting by correspondence")
        verbose_name_plural = _("rules for voting by correspondence")
        ordering = ["-valid_from"]
        constraints = [
            always(
                Q(answers_numerator__gte=1, answers_numerator__lte=F("answers_denominator")),
                "mailrule_answers_up_to_1",
                _("The share required to respond must be a fraction no greater than 1."),
            ),
            always(
                Q(majority_numerator__gte=1, majority_numerator__lte=F("majority_denominator")),
                "mailrule_majority_up_to_1",
                _("The majority must be a fraction no greater than 1."),
            ),
        ]

    def __str__(self) -> str:
        return _("Rule from %(day)s") % {"day": format_day(self.valid_from)}

    @property
    def answers(self) -> Fraction:
        return Fraction(self.answers_numerator, self.answers_denominator)

    @property
    def majority(self) -> Fraction:
        return Fraction(self.majority_numerator, self.majority_denominator)

    @property
    def key(self) -> str:
        return self.valid_from.isoformat()


class BallotQuerySet(models.QuerySet):
    def running(self) -> BallotQuerySet:
        return self.filter(decision__state=Decision.State.PROPOSED)

    def open_on(self, day: dt.date) -> BallotQuerySet:
        """Running ones that take votes on that day."""
        return self.running().filter(periods.in_force(day, start=None, end="last_day"))

    def over(self, day: dt.date) -> BallotQuerySet:
        """Running ballots past their last day, whose result is still to be recorded."""
        return self.running().filter(last_day__lt=day)


class Ballot(models.Model):
    """A proposal that was sent to every member with a vote, under the rule of that day, with a last day for answers.

    ``subject`` is what the voters were shown (see ``council.registries.subjects``); None for a ballot sent before it
    was stored.
    """

    decision = models.OneToOneField(
        Decision, on_delete=models.CASCADE, related_name="ballot", verbose_name=_("decision"), editable=False
    )
    rule = required_link(MailRule, _("rule"), related_name="ballots", editable=False)
    sent_on = models.DateField(_("sent on"), editable=False)
    last_day = models.DateField(_("voting deadline"))
    rejected_on = models.DateField(_("rejected on"), null=True, blank=True, editable=False)
    sent_by = user_link(_("sent by"), null=True, editable=False)
    subject = QuotingJSONField(_("linked items"), null=True, blank=True, editable=False)

    objects = BallotQuerySet.as_manager()

    class Meta:
        verbose_name = _("vote by correspondence")
        verbose_name_plural = _("votes by correspondence")
        ordering = ["-sent_on", "-pk"]
        constraints = [
            always(
                Q(last_day__gt=F("sent_on")),
                "ballot_last_day_after_sent",
                _("The deadline must be after the date the proposal is sent."),
            ),
        ]

    def __str__(self) -> str:
        return str(self.decision)

    @property
    def is_running(self) -> bool:
        return self.decision.state == Decision.State.PROPOSED

    @property
    def takes_answers(self) -> bool:
        """Through the end of the last day in Tehran."""
        return self.is_running and not periods.has_ended(today(), self.last_day)

    @property
    def is_withdrawn(self) -> bool:
        return self.decision.state == Decision.State.WITHDRAWN


class BallotPaper(models.Model):
    """One member's answer. ``recorded_by``: who entered it for them, because it came by telephone or on paper.

    ``elector`` is the member as of the day the ballot was sent, in the form of ``Decision.snapshot``; None for a ballot
    sent before it was stored. ``messages_sent`` counts the messages about this ballot, to give each its own key.
    """

    ballot = part_of(Ballot, _("vote by correspondence"), related_name="papers", editable=False)
    seat = required_link(Seat, _("seat"), related_name="ballot_papers", editable=False)
    person = NormalisedCharField(_("person"), max_length=120, editable=False)
    message = optional_link(Message, _("message"), related_name="+", editable=False)
    choice = models.CharField(_("vote"), max_length=7, choices=Vote.Choice.choices, blank=True, default="")
    answered_at = models.DateTimeField(_("answered at"), null=True, blank=True, editable=False)
    recorded_by = user_link(_("recorded by"), null=True, blank=True, editable=False)
    elector = models.JSONField(_("member"), null=True, blank=True, editable=False)
    messages_sent = models.PositiveIntegerField(default=0, db_default=0, editable=False)

    class Meta:
        verbose_name = _("voting response")
        verbose_name_plural = _("voting responses")
        ordering = ["ballot", "pk"]
        constraints = [once(["ballot", "seat"], "ballotpaper_once_a_seat")]

    def __str__(self) -> str:
        return f"{self.person}: {self.get_choice_display()}"

    @property
    def listed_name(self) -> str:
        return f"{self.person} ({self.seat.distinction})" if self.seat.has_namesake else str(self.person)

    @property
    def key(self) -> str:
        """The natural key: the proposal and the seat."""
        return f"proposal/{self.ballot.decision_id}/{self.seat.key}"

    def note(self, choice: str, by: User | None = None) -> None:
        if choice not in Vote.Choice.values:
            raise ValidationError({"choice": _("Choose one of the three options.")})
        self.choice = choice
        self.answered_at = timezone.now()
        self.recorded_by = by
