"""Publishing the sums of the annual surveys. ``members.domain.surveys.snapshots`` has the rules."""

import datetime as dt
from dataclasses import asdict, replace

from django.db import transaction

from filing.services import record_change
from members.domain.surveys.aggregates import measured
from members.domain.surveys.batching import LEAST_CHANGED
from members.domain.surveys.disclosure import Published, reveals_people
from members.domain.surveys.snapshots import (
    MONEY,
    Snapshot,
    Version,
    next_batch,
    section_order,
    snapshot_of,
    sums_of,
    with_explicit_rows,
    with_growth_moved,
    with_rows_moved,
)
from members.models import FirmReturn, PublishedReturn, ReturnRound
from members.services.sales_growth import publish_sales_growth
from persian.jalali import today

BATCH_SIZE = 500


@transaction.atomic
def publish_snapshot(return_round: ReturnRound) -> bool:
    """Publish what a closed survey has not published yet, as far as that is safe. Returns whether anything was.

    The change in the same firms goes before the table rows, because either can rule out the other.
    """
    rounds = _checked_rounds()
    year = return_round.year.year
    survey = rounds[year]
    if survey.is_open:
        return False
    last = with_explicit_rows(snapshot_of(survey), section_order(survey))
    number = last.number + 1
    batch = next_batch(_current_versions(survey), _filed_versions(survey, number))
    if not batch and not last.number:
        return False
    _store(survey, batch)
    surveys = {at: Published.of(row) for at, row in rounds.items()}
    own = surveys[year]

    def is_safe(candidate: Snapshot) -> bool:
        return not reveals_people(surveys | {year: replace(own, snapshot=candidate)}, year)

    snapshot = replace(last, number=number, sums=sums_of(own.versions, number))
    if (previous := surveys.get(year - 1)) and not rounds[year - 1].is_open:
        snapshot = with_growth_moved(snapshot, own.versions, previous.snapshot, previous.versions, is_safe)
    snapshot = with_rows_moved(snapshot, own.versions, own.section_ids, is_safe)
    if not batch and (snapshot.rows, snapshot.growth) == (last.rows, last.growth):
        return False
    survey.published = asdict(replace(snapshot, day=today().isoformat()) if batch else snapshot)
    survey.save(update_fields=["published"])
    record_change(survey, by=None, old=f"snapshot {last.number}", new=f"snapshot {number}")
    return True


def publish_due_snapshots() -> None:
    """Scheduled job: check the growth in jobs, and decide that in sales, of surveys from an earlier release."""
    surveys = list(ReturnRound.objects.order_by("year__year"))
    if any(map(_is_unchecked, surveys)):
        _checked_rounds()
    if any(not survey.is_open and survey.sales_growth is None for survey in surveys[1:]):
        publish_sales_growth()


def publish_opening_snapshot(return_round: ReturnRound, *, day: dt.date) -> None:
    """Publish all answers at once and forget the earlier snapshots: for sample data that is loaded or removed.

    The round's ``sums`` and ``growth`` must be up to date, and the previous year's snapshot made first.
    """
    return_round.published_returns.all().delete()
    previous = _previous(return_round)
    opening = Snapshot(
        number=1,
        day=day.isoformat(),
        sums=return_round.sums,
        growth=return_round.growth,
        growth_basis=[1, snapshot_of(previous).number if previous else 0],
    )
    return_round.published = {}
    return_round.sales_growth = None
    if opening.total():
        _store(return_round, _filed_versions(return_round, 1))
        return_round.published = asdict(opening)
    return_round.save(update_fields=["published", "sales_growth"])
    return_round.published = _checked_rounds()[return_round.year.year].published


@transaction.atomic
def _checked_rounds() -> dict[int, ReturnRound]:
    """Lock all surveys, by year. Growth from loaded data or an earlier release is withdrawn if it isolates a firm."""
    rows = ReturnRound.objects.select_for_update(of=("self",)).select_related("year").order_by("year__year")
    rounds = {row.year.year: row for row in rows}
    for year, survey in rounds.items():
        if _is_unchecked(survey):
            survey.published["growth_moves"] = [snapshot_of(survey).growth_basis]
            if reveals_people({at: Published.of(row) for at, row in rounds.items()}, year):
                survey.published |= {"growth": [], "growth_moves": []}
            survey.save(update_fields=["published"])
    return rounds


def _is_unchecked(survey: ReturnRound) -> bool:
    snapshot = snapshot_of(survey)
    return bool(snapshot.growth) and snapshot.growth_moves is None


def count_unpublished(return_round: ReturnRound) -> int:
    """How many firms filed or corrected figures that the public sums do not hold yet. Two queries."""
    published = {firm: version.amounts for firm, version in _current_versions(return_round).items()}
    filed = _filed_versions(return_round, 0)
    withheld = [place for place in MONEY if _is_withheld(place, published, filed)]
    return sum(not _is_counted(published.get(version.firm), version.amounts, withheld) for version in filed)


def _is_withheld(place: int, published: dict[int, tuple[int, ...]], filed: list[Version]) -> bool:
    """Whether a kind of amount has no public total, because too few firms reported one."""
    has_total = any(amounts[place] for amounts in published.values())
    return not has_total and sum(bool(version.amounts[place]) for version in filed) < LEAST_CHANGED


def _is_counted(published: tuple[int, ...] | None, filed: tuple[int, ...], withheld: list[int]) -> bool:
    """A firm is in the totals although a ``withheld`` amount of its own is not."""
    if published is None:
        return False
    return all(published[place] == amount for place, amount in enumerate(filed) if place not in withheld)


def _previous(survey: ReturnRound) -> ReturnRound | None:
    found: ReturnRound | None = ReturnRound.objects.filter(year__year=survey.year.year - 1).first()
    return found


def _current_versions(survey: ReturnRound) -> dict[int, Version]:
    return {version.firm: version for version in Published.of(survey).versions if version.until is None}


def _filed_versions(survey: ReturnRound, number: int) -> list[Version]:
    filed = FirmReturn.objects.counted().filter(year=survey.year_id).order_by("pk")
    return [Version(row.firm_id, row.cell, tuple(measured(row)), number) for row in filed]


def _store(survey: ReturnRound, batch: list[Version]) -> None:
    for start in range(0, len(batch), BATCH_SIZE):
        part = batch[start : start + BATCH_SIZE]
        replaced = survey.published_returns.filter(until=None, firm__in=[version.firm for version in part])
        replaced.update(until=part[0].first)
        PublishedReturn.objects.bulk_create(
            PublishedReturn(round=survey, firm_id=new.firm, cell=new.cell, amounts=new.amounts, first=new.first)
            for new in part
        )
