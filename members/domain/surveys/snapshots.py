"""The published sums of an annual survey. Pure arithmetic.

A survey is published at closing, with all its answers as one batch. A table row is shown only if no combination of
everything ever published would then be about one firm (``members.domain.surveys.disclosure``). Money is published in
total only, and needs five amounts above zero: most firms export nothing and others know it, so a zero hides nobody.

Releases before 0.5.0 published open surveys. The rest of such a survey enters a total or a row only if five firms move
every figure that moves.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field, replace

from members.domain.surveys.aggregates import GROWING, MEASURES, Sums, Tables, moved, places_of, tables
from members.domain.surveys.batching import LEAST_CHANGED, releasable
from members.models import ReturnRound

PEOPLE = [MEASURES.index(name) for name in ("firms", *GROWING)]  # positions in ``amounts``
MONEY = [MEASURES.index(name) for name in ("exports", "local_sales")]
FIRMS = 0  # the position of the number of firms in a table row
NOTHING = (0,) * len(MEASURES)
TOTAL = "total"
Moves = dict[str, list[int]]


@dataclass(frozen=True)
class Version:
    """One firm's answers as the snapshots from number ``first`` up to, but not including, ``until`` count them."""

    firm: int
    cell: str
    amounts: tuple[int, ...]
    first: int
    until: int | None = None

    def counts_in(self, number: int) -> bool:
        return self.first <= number and (self.until is None or number < self.until)


@dataclass(frozen=True)
class Snapshot:
    """What the public sees of a survey; stored in ``ReturnRound.published``. Number 0 is the empty one.

    ``rows`` holds the table rows that are shown and ``moves`` the numbers of the snapshots in which each was published.
    Both are None in an opening snapshot (an upgrade, loaded data), whose tables follow from ``sums`` alone.
    ``money_moves``: the same for the amounts of money, by name, that annual reports before schema 5 gave for rows.
    ``growth_basis``: the numbers of this year's and the previous year's snapshot that ``growth`` was worked out from.
    ``growth_moves``: every basis that was published; None until ``growth`` has had its disclosure check.
    """

    number: int = 0
    day: str = ""
    sums: dict[str, list[int]] = field(default_factory=dict)
    rows: dict[str, list[int]] | None = None
    moves: Moves | None = None
    money_moves: dict[str, Moves] = field(default_factory=dict)
    growth: list[int] = field(default_factory=list)
    growth_basis: list[int] = field(default_factory=lambda: [0, 0])
    growth_moves: list[list[int]] | None = None

    def total(self) -> Sums | None:
        total: Sums | None = tables(self.sums, ()).total
        return total

    def tables(self, section_ids: tuple[int, ...]) -> Tables:
        found: Tables = tables(self.sums, section_ids)
        if self.rows is not None:
            shown = {name: Sums(*amounts) for name, amounts in self.rows.items()}
            found.sections = {key: shown.get(f"section/{key}") for key in found.sections}
            found.sizes = {key: shown.get(f"size/{key}") for key in found.sizes}
        return found


IsSafe = Callable[[Snapshot], bool]


def snapshot_of(return_round: ReturnRound) -> Snapshot:
    return Snapshot(**return_round.published)


def section_order(return_round: ReturnRound) -> tuple[int, ...]:
    rows = return_round.sections
    return tuple(sorted((int(key) for key in rows), key=lambda key: (rows[str(key)]["order"], key)))


def next_batch(published: dict[int, Version], filed: Iterable[Version]) -> list[Version]:
    """What of the filed answers may enter the totals now. ``published``: what counts so far, by firm."""
    filed = list(filed)
    before = {firm: version.amounts for firm, version in published.items()}

    def figures_moved(new: Version) -> list[int]:
        return [place for place in PEOPLE if new.firm not in before or before[new.firm][place] != new.amounts[place]]

    batch = {new.firm: replace(published[new.firm], first=new.first) for new in filed if new.firm in published}
    for new in releasable(filed, cells=figures_moved, source=lambda version: version.firm):
        batch[new.firm] = replace(new, amounts=_taking(new.amounts, MONEY, before.get(new.firm, NOTHING)))
    for place in MONEY:
        changes = [new for new in filed if new.firm in batch and new.amounts[place] != batch[new.firm].amounts[place]]
        for new in changes if len(changes) >= LEAST_CHANGED else ():
            batch[new.firm] = replace(batch[new.firm], amounts=_taking(batch[new.firm].amounts, [place], new.amounts))
    return [version for firm, version in batch.items() if version.amounts != before.get(firm)]


def _taking(amounts: Sequence[int], positions: list[int], other: Sequence[int]) -> tuple[int, ...]:
    """``amounts``, with the figures of ``other`` in these positions."""
    return tuple(other[place] if place in positions else amount for place, amount in enumerate(amounts))


def sums_of(versions: Iterable[Version], number: int) -> dict[str, list[int]]:
    sums: dict[str, list[int]] = {}
    for version in versions:
        if version.counts_in(number):
            sums = moved(sums, version.cell, version.amounts, 1)
    return sums


def with_explicit_rows(snapshot: Snapshot, section_ids: tuple[int, ...]) -> Snapshot:
    """An opening snapshot with the rows that it shows written out."""
    if snapshot.rows is not None:
        return snapshot
    rows = _rows_that_may_be_shown(snapshot.sums, section_ids)
    moves = {name: [snapshot.number] for name in rows}
    return replace(snapshot, rows=rows, moves=moves, money_moves={MEASURES[place]: moves for place in MONEY})


def with_rows_moved(
    snapshot: Snapshot, versions: list[Version], section_ids: tuple[int, ...], is_safe: IsSafe
) -> Snapshot:
    """Bring up to date every row of the tables that can follow the totals safely."""
    rows = {name: amounts[: len(PEOPLE)] for name, amounts in (snapshot.rows or {}).items()}
    rows_by_cell = {cell: row_names(cell, section_ids) for cell in {version.cell for version in versions}}
    wanted = _rows_that_may_be_shown(snapshot.sums, section_ids)
    outdated = [name for name in wanted if wanted[name] != rows.get(name)]
    due = [name for name in outdated if _has_enough_changes(name, snapshot, versions, rows_by_cell)]
    due.sort(key=lambda name: -wanted[name][FIRMS])
    safe = _choose_safe_rows(due, snapshot, is_safe)
    rows |= {name: wanted[name] for name in safe}
    return replace(_record_moves(snapshot, safe), rows=_drop_outdated_zeros(rows, snapshot, rows_by_cell))


def _has_enough_changes(
    name: str, snapshot: Snapshot, versions: list[Version], rows_by_cell: dict[str, set[str]]
) -> bool:
    """Whether the table row is new, or each figure that changed since publication did so for at least five firms."""
    moves = snapshot.moves or {}
    if name not in moves:
        return True
    last_published = moves[name][-1]
    inside = [version for version in versions if name in rows_by_cell[version.cell]]
    return _five_changed(_answers(inside, last_published), _answers(inside, snapshot.number))


def _choose_safe_rows(names: list[str], snapshot: Snapshot, is_safe: IsSafe) -> list[str]:
    """Return the table rows that can be published together. If not all can, the earlier ones have priority."""
    if not names or is_safe(_record_moves(snapshot, names)):
        return names
    safe: list[str] = []
    for name in names:
        if is_safe(_record_moves(snapshot, [*safe, name])):
            safe.append(name)
    return safe


def _record_moves(snapshot: Snapshot, names: list[str]) -> Snapshot:
    """Return a copy of the snapshot whose ``moves`` say that it publishes these table rows."""
    moves = dict(snapshot.moves or {})
    for name in names:
        moves[name] = [*moves.get(name, []), snapshot.number]
    return replace(snapshot, moves=moves)


def _drop_outdated_zeros(
    rows: dict[str, list[int]], snapshot: Snapshot, rows_by_cell: dict[str, set[str]]
) -> dict[str, list[int]]:
    """Leave out the table rows that still show no firms although some have answered since."""
    answered = {name for cell in snapshot.sums for name in rows_by_cell[cell]}
    return {name: amounts for name, amounts in rows.items() if amounts[FIRMS] or name not in answered}


def with_growth_moved(
    snapshot: Snapshot, versions: list[Version], before: Snapshot, earlier: list[Version], is_safe: IsSafe
) -> Snapshot:
    """Bring the growth of the firms that answered in both years up to date, if five of them have changed.

    If the new figure is not safe, the old one is withdrawn too: it would pass for the whole year's.
    """

    def differences(own_number: int, earlier_number: int) -> dict[int, tuple[int, ...]]:
        later = _answers(versions, own_number)
        former = _answers(earlier, earlier_number)
        both = later.keys() & former.keys()
        return {firm: (1, *(later[firm][place] - former[firm][place] for place in PEOPLE[1:])) for firm in both}

    basis = [snapshot.number, before.number]
    old, new = differences(*snapshot.growth_basis), differences(*basis)
    if old == new or not _five_changed(old, new):
        return snapshot
    growth = [sum(column) for column in zip(*new.values(), strict=True)]
    updated = replace(snapshot, growth=growth, growth_basis=basis, growth_moves=[*(snapshot.growth_moves or ()), basis])
    return updated if is_safe(updated) else replace(snapshot, growth=[])


def _answers(versions: list[Version], number: int) -> dict[int, tuple[int, ...]]:
    return {one.firm: tuple(one.amounts[place] for place in PEOPLE) for one in versions if one.counts_in(number)}


def _five_changed(old: dict[int, tuple[int, ...]], new: dict[int, tuple[int, ...]]) -> bool:
    """Whether every figure that differs between two sets of answers differs for at least five firms."""
    changed: dict[int, int] = defaultdict(int)
    for firm in old.keys() | new.keys():
        was, now = old.get(firm), new.get(firm)
        for place in range(len(was or now or ())):
            changed[place] += was is None or now is None or was[place] != now[place]
    return all(count == 0 or count >= LEAST_CHANGED for count in changed.values())


def row_names(cell: str, section_ids: tuple[int, ...]) -> set[str]:
    return {TOTAL, *(f"{table}/{key}" for table, key in places_of(cell, section_ids))}


def _rows_that_may_be_shown(sums: dict[str, list[int]], section_ids: tuple[int, ...]) -> dict[str, list[int]]:
    """The rows that are not suppressed when these sums are looked at alone."""
    found = tables(sums, section_ids)
    cells = [("section", *item) for item in found.sections.items()] + [("size", *item) for item in found.sizes.items()]
    return {
        f"{table}/{key}": [getattr(row, MEASURES[at]) for at in PEOPLE] for table, key, row in cells if row is not None
    }
