"""How much the sales of the same firms changed from one year to the next, if that can be told safely. No queries.

Only the percentage is published, never the two sums. It still is an equation about the firms' amounts, so it is checked
together with every total and table row of both years and with the percentages of the years around them.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from itertools import pairwise
from typing import Any

from members.snapshots import TOTAL, Moves, Version, isolates_a_firm, row_names
from members.suppression import LEAST_TOTAL
from persian.numbers import rounded_percent


@dataclass(frozen=True)
class Amounts:
    """One amount of money in one closed survey.

    ``versions``: the published answers, whose ``amounts`` hold this one only. ``moves``: the snapshots in which each
    table row was published. ``final``: by firm, the amount that counts in the last snapshot, unless a later correction
    never entered it.
    """

    versions: list[Version]
    number: int
    moves: Moves
    section_ids: tuple[int, ...]
    final: dict[int, int]


def safe_change(year: int, surveys: Mapping[int, Amounts], published: Mapping[int, Decimal]) -> Decimal | None:
    """The change in percent from the year before; None if it is about too few firms or would expose one.

    ``published``: the changes that are already public, by their later year. ``surveys`` holds both years of each.
    """
    before, after = surveys[year - 1].final, surveys[year].final
    both = before.keys() & after.keys()
    if any(sum(bool(amounts[firm]) for firm in both) < LEAST_TOTAL for amounts in (before, after)):
        return None
    old, new = (sum(amounts[firm] for firm in both) for amounts in (before, after))
    change = Decimal(rounded_percent(Fraction(100 * (new - old), old)))
    changes = {year: change}
    for step in (-1, 1):
        neighbour = year + step
        while neighbour in published:
            changes[neighbour] = published[neighbour]
            neighbour += step
    return None if isolates_a_firm(_unknowns(surveys, changes)) else change


def _unknowns(surveys: Mapping[int, Amounts], changes: Mapping[int, Decimal]) -> list[Any]:
    """Each distinct column of coefficients with its firms. A zero is no unknown: others know who exports nothing."""
    terms: dict[tuple[int, int, int], dict[Any, Any]] = defaultdict(lambda: defaultdict(int))
    for year in range(min(changes) - 1, max(changes) + 1):
        for version in surveys[year].versions:
            if version.amounts[0]:
                for equation, factor in _terms(year, version, surveys, changes):
                    terms[year, version.firm, version.amounts[0]][equation] += factor
    equations = list({equation: None for found in terms.values() for equation in found})
    firms = defaultdict(set)
    for (_year, firm, _amount), found in terms.items():
        firms[tuple(found.get(equation, 0) for equation in equations)].add(firm)
    return [(column, frozenset(found)) for column, found in firms.items()]


def _terms(
    year: int, version: Version, surveys: Mapping[int, Amounts], changes: Mapping[int, Decimal]
) -> Iterator[tuple[Any, Any]]:
    """The published figures that one answer is part of, each with its coefficient there."""
    survey = surveys[year]
    moves = survey.moves | {TOTAL: list(range(1, survey.number + 1))}
    for name in row_names(version.cell, survey.section_ids):
        for old, new in pairwise([0, *moves.get(name, [])]):
            if step := version.counts_in(new) - version.counts_in(old):
                yield (year, name, new), step
    if version.until is None and version.firm in survey.final:
        if year in changes and version.firm in surveys[year - 1].final:
            yield year, 1
        if year + 1 in changes and version.firm in surveys[year + 1].final:
            yield year + 1, -1 - Fraction(changes[year + 1]) / 100
