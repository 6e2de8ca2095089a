"""One row of the overview: a plan as it is proposed, or the plan that proposed budget lines belong to."""

from dataclasses import dataclass, field
from decimal import Decimal
from fractions import Fraction
from functools import cached_property

from django.utils import translation
from django.utils.translation import gettext as _

from actionplans.domain.last_year import Result
from actionplans.domain.linked_items import plan_key
from actionplans.domain.overview.budget import BudgetLine, Stored, facts_by_key, short_name
from actionplans.domain.progress.facts import Outcome, Status
from actionplans.domain.progress.headline import LATE, Headline
from actionplans.domain.progress.looks import BEHIND_AS_REPORTED, LOOKS, Look
from actionplans.domain.progress.status_rules import outcome
from actionplans.models import ActionPlan
from council.models import Institution
from council.registries import subjects
from council.registries.subjects.display import shown_item, translated
from persian.digits import localised
from persian.numbers import number, with_percent_sign

SHOWN_IN_ROW = {"number", "weight"}
FELL_SHORT = (*LATE, Status.STOPPED, Outcome.MOSTLY_DONE, Outcome.PARTLY_DONE, Outcome.NOT_DONE)


@dataclass
class ProposedPlan:
    """``linked`` are its items in the snapshot. ``whole`` describes the plan, and is None if the reader may know only
    its ``titles``. ``sent``: the plan as it was in the invitation. ``is_added``: it was not in it.
    """

    pk: int
    number: int
    titles: dict[str, str]
    whole: Stored | None = None
    linked: subjects.Snapshot = field(default_factory=list)
    lines: list[BudgetLine] = field(default_factory=list)
    row: ActionPlan | None = None
    lead: Institution | None = None
    past: Result | None = None
    sent: ProposedPlan | None = None
    is_added: bool = False

    @property
    def key(self) -> str:
        return plan_key(self.pk)

    @property
    def facts(self) -> dict[str, Stored]:
        return facts_by_key(self.whole) if self.whole else {}

    @property
    def weight(self) -> Decimal | None:
        fact = self.facts.get("weight")
        return Decimal(fact["value"]) if fact else None

    @property
    def lead_id(self) -> int | None:
        fact = self.facts.get("lead")
        return int(fact["value"]) if fact else None

    @property
    def budget(self) -> int:
        return sum(line.amount for line in self.lines)

    @property
    def title(self) -> str:
        return translated(self.titles)

    @property
    def short_title(self) -> str:
        if self.row is None:
            return self.title
        short = self.row.short_title_en if translation.get_language() == "en" else self.row.short_title
        return short or self.title

    @property
    def lead_name(self) -> str:
        return short_name(self.lead) if self.lead else ""

    @property
    def weight_text(self) -> str:
        return "" if self.weight is None else str(with_percent_sign(number(self.weight)))

    @property
    def warning(self) -> Look | None:
        return find_shortfall(self.past.headline) if self.past and self.past.headline else None

    @property
    def details(self) -> subjects.ShownItem | None:
        if self.whole is None:
            return None
        facts = [fact for fact in self.whole["facts"] if fact["key"] not in SHOWN_IN_ROW]
        return shown_item(self.whole | {"facts": facts})

    @property
    def differences(self) -> list[subjects.Change]:
        return subjects.changes(self.sent.linked, self.linked) if self.sent and self.is_changed else []

    @cached_property
    def is_changed(self) -> bool:
        if self.sent is None:
            return self.is_added
        return self.sent.linked != self.linked and bool(subjects.changes(self.sent.linked, self.linked))


def find_shortfall(headline: Headline) -> Look | None:
    """How a plan fell short, if it did. Work that only lacks a report or its verification has not (I24)."""
    if headline.status in FELL_SHORT:
        return headline.look
    if headline.last_known:
        return LOOKS[headline.last_known]
    if headline.is_late:
        return headline.delay
    has_final_figure = headline.is_final and headline.is_reported_only and not headline.lacks_final_report
    if has_final_figure and outcome(Fraction(headline.reported or 0)) in FELL_SHORT:
        return BEHIND_AS_REPORTED._replace(label=headline.under(headline).reported_text)
    return None


def make_topic(pk: int, plan_number: int, titles: dict[str, str]) -> subjects.Topic:
    names = []
    for language in ("fa", "en"):
        with translation.override(language):
            words = {"number": localised(plan_number), "title": titles[language]}
            names.append(_("Plan %(number)s: %(title)s") % words)
    return subjects.Topic(plan_key(pk), *names)


def list_numbers(plans: list[ProposedPlan]) -> str:
    """“plan 2”, “plans 5, 7 and 9”."""
    numbers = [localised(plan.number) for plan in plans]
    if len(numbers) < 2:
        return _("plan %(number)s") % {"number": "".join(numbers)}
    return _("plans %(first)s and %(last)s") % {"first": _(", ").join(numbers[:-1]), "last": numbers[-1]}
