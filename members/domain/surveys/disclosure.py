"""The disclosure check of the annual surveys: can all published figures together give away a firm's answer?

Every total, table row and change “in the same firms” is a linear equation whose unknowns are the firms' answers. A
change ties two years together, so all years that are tied are checked as one system.
"""

from collections import defaultdict
from collections.abc import Hashable, Iterator, Mapping, Sequence, Set
from dataclasses import dataclass
from fractions import Fraction
from itertools import pairwise

from members.domain.surveys.aggregates import MEASURES
from members.domain.surveys.snapshots import (
    MONEY,
    PEOPLE,
    TOTAL,
    Snapshot,
    Version,
    row_names,
    section_order,
    snapshot_of,
    with_explicit_rows,
)
from members.domain.surveys.suppression import LEAST_FIRMS, narrowest, reduced
from members.models import ReturnRound

Factor = int | Fraction
Unknown = tuple[tuple[Factor, ...], frozenset[int]]


@dataclass(frozen=True)
class Published:
    """One survey: its latest snapshot with explicit rows, and the answers that any of its snapshots counted."""

    snapshot: Snapshot
    versions: list[Version]
    section_ids: tuple[int, ...]

    @classmethod
    def of(cls, survey: ReturnRound) -> Published:
        """One query."""
        rows = survey.published_returns.values_list("firm_id", "cell", "amounts", "first", "until")
        versions = [Version(firm, cell, tuple(amounts), first, until) for firm, cell, amounts, first, until in rows]
        return cls(with_explicit_rows(snapshot_of(survey), section_order(survey)), versions, section_order(survey))

    def firms_in(self, number: int) -> set[int]:
        return {version.firm for version in self.versions if version.counts_in(number)}


@dataclass(frozen=True)
class Comparison:
    """The sum of ``firms`` in snapshot ``later`` of ``year``, less ``factor`` times their sum a year ``earlier``."""

    year: int
    later: int
    earlier: int
    firms: Set[int]
    factor: Factor = 1


Surveys = Mapping[int, Published]


def reveals_people(surveys: Surveys, year: int) -> bool:
    """Whether the counts of staff, women or graduates around ``year`` isolate a firm."""
    comparisons = [
        Comparison(at, later, earlier, survey.firms_in(later) & surveys[at - 1].firms_in(earlier))
        for at, survey in surveys.items()
        if at - 1 in surveys
        for later, earlier in survey.snapshot.growth_moves or ()
    ]
    return reveals_a_firm(surveys, year, comparisons, PEOPLE[1:])


def reveals_a_firm(surveys: Surveys, year: int, comparisons: Sequence[Comparison], figures: Sequence[int]) -> bool:
    """``figures``: positions in ``Version.amounts``."""
    compared = {one.year for one in comparisons}
    first = year
    last = year
    while first in compared:
        first -= 1
    while last + 1 in compared:
        last += 1
    tied = {at: surveys[at] for at in range(first, last + 1)}
    return any(map(isolates_a_firm, {_unknowns(tied, comparisons, place) for place in figures}))


def _unknowns(surveys: Surveys, comparisons: Sequence[Comparison], place: int) -> tuple[Unknown, ...]:
    """Each distinct column of coefficients with its firms.

    A correction that leaves the figure alone adds no unknown. Nor does zero money: others know who exports nothing.
    """
    terms: dict[tuple[int, int, int], dict[Hashable, Factor]] = defaultdict(lambda: defaultdict(int))
    for year, survey in surveys.items():
        steps: dict[Hashable, list[tuple[Hashable, Factor]]] = {}
        for version in survey.versions:
            if place in MONEY and not version.amounts[place]:
                continue
            if (key := (version.cell, version.first, version.until)) not in steps:
                steps[key] = list(_sum_terms(year, version, survey, place))
            for equation, factor in (*steps[key], *_comparison_terms(year, version, comparisons)):
                terms[year, version.firm, version.amounts[place]][equation] += factor
    equations = list({equation: None for found in terms.values() for equation in found})
    firms = defaultdict(set)
    for (_year, firm, _amount), found in terms.items():
        firms[tuple(found.get(equation, 0) for equation in equations)].add(firm)
    return tuple((column, frozenset(members)) for column, members in firms.items())


def _sum_terms(year: int, version: Version, survey: Published, place: int) -> Iterator[tuple[Hashable, Factor]]:
    """Each step from one publication of a total or row to the next is an equation."""
    snapshot = survey.snapshot
    rows = snapshot.money_moves.get(MEASURES[place]) if place in MONEY else snapshot.moves
    moves = (rows or {}) | {TOTAL: list(range(1, snapshot.number + 1))}
    for name in row_names(version.cell, survey.section_ids):
        for old, new in pairwise([0, *moves.get(name, [])]):
            if step := version.counts_in(new) - version.counts_in(old):
                yield (year, name, new), step


def _comparison_terms(year: int, version: Version, comparisons: Sequence[Comparison]) -> Iterator[tuple[int, Factor]]:
    for equation, one in enumerate(comparisons):
        if one.year == year and version.firm in one.firms and version.counts_in(one.later):
            yield equation, 1
        if one.year == year + 1 and version.firm in one.firms and version.counts_in(one.earlier):
            yield equation, -one.factor


def isolates_a_firm(unknowns: Sequence[Unknown]) -> bool:
    """``unknowns``: for each, its coefficients in the published figures and the firms that it is about."""
    basis = reduced(zip(*(column for column, _firms in unknowns), strict=True))
    for positions in narrowest(basis):
        if len({firm for position in positions for firm in unknowns[position][1]}) < LEAST_FIRMS:
            return True
    alone = defaultdict(set)  # a firm has an unknown for each year and each correction
    for position, (_column, firms) in enumerate(unknowns):
        if len(firms) == 1:
            alone[firms].add(position)
    for own in (positions for positions in alone.values() if len(positions) > 2):
        others = [[value for at, value in enumerate(row) if at not in own] for pivot, row in basis if pivot in own]
        if len(reduced(others)) < len(others):
            return True
    return False
