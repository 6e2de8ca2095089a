"""Voting rules as sentences, for entering and for showing them."""

from dataclasses import dataclass
from fractions import Fraction
from typing import Any

from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from persian.digits import localised

# A quorum is stored as “at least this share”. This one is a strict majority of any council of up to 500 members.
OVER_HALF = Fraction(501, 1000)
ALL = Fraction(1)
AT_LEAST: dict[Fraction, Any] = {
    Fraction(1, 3): _("at least a third"),
    Fraction(1, 2): _("at least half"),
    OVER_HALF: _("more than half"),
    Fraction(2, 3): _("at least two thirds"),
    Fraction(3, 4): _("at least three quarters"),
    ALL: pgettext_lazy("share of the members", "all"),
}
MORE_THAN: dict[Fraction, Any] = {
    Fraction(1, 2): _("more than half"),
    Fraction(2, 3): _("more than two thirds"),
    Fraction(3, 4): _("more than three quarters"),
}


@dataclass(frozen=True)
class Sentence:
    """One share of a rule, stored in ``<name>_numerator`` and ``<name>_denominator``. ``text`` has a ``{share}``."""

    name: str
    label: Any
    text: Any
    shares: dict[Fraction, Any]
    other: Any
    default: Fraction

    @property
    def columns(self) -> tuple[str, str]:
        return f"{self.name}_numerator", f"{self.name}_denominator"

    def share_of(self, rule: Any) -> Fraction:
        return Fraction(*(getattr(rule, column) for column in self.columns))

    def words(self, rule: Any) -> str:
        share = self.share_of(rule)
        numbers = {"parts": localised(share.numerator), "whole": localised(share.denominator)}
        return str(self.shares.get(share) or self.other % numbers)

    def of(self, rule: Any) -> str:
        return str(self.text).format(share=self.words(rule))


OTHER_AT_LEAST = _("at least %(parts)s/%(whole)s")
OTHER_MORE_THAN = _("more than %(parts)s/%(whole)s")
QUORUM = Sentence(
    "quorum",
    _("quorum"),
    _("A meeting is valid when {share} of the voting members attend."),
    AT_LEAST,
    OTHER_AT_LEAST,
    OVER_HALF,
)
SECOND_CALL = Sentence(
    "second_call",
    _("second-call quorum"),
    _("A second call is valid when {share} of the voting members attend."),
    AT_LEAST,
    OTHER_AT_LEAST,
    Fraction(1, 3),
)
MAJORITY = Sentence(
    "majority",
    _("majority"),
    _("A decision passes when {share} of the votes cast are in favour."),
    MORE_THAN,
    OTHER_MORE_THAN,
    Fraction(1, 2),
)
RESPONSES = Sentence(
    "answers",
    _("responses required"),
    _("A vote by correspondence is valid when {share} of the voting members respond."),
    AT_LEAST,
    OTHER_AT_LEAST,
    Fraction(1, 2),
)
MAIL_MAJORITY = Sentence(
    "majority",
    _("majority"),
    _("A decision passes when {share} of those counted are in favour."),
    MORE_THAN | {ALL: AT_LEAST[ALL]},
    OTHER_MORE_THAN,
    Fraction(1, 2),
)
MEETING_RULE = (QUORUM, SECOND_CALL, MAJORITY)
MAIL_RULE = (RESPONSES, MAIL_MAJORITY)
