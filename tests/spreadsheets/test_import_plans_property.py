"""Every title, date, amount, target, deliverable and responsible person is imported, or the preview names its row."""

import random

import pytest
from django.db.models import Sum
from django.utils import translation

from actionplans.importing.drafting import plans_importer
from spreadsheets.importing.inspection import INCLUDE
from tests.spreadsheets.answering import settle
from tests.spreadsheets.importers import jalali
from tests.spreadsheets.steps import Steps
from tests.spreadsheets.workbooks import as_xlsx
from tests.support import build
from tests.support.random_plans import RandomPlans

pytestmark = pytest.mark.django_db
DATES = ("start", "finish", "period")


def named_rows(findings, *phrases):
    """Only a message about the cell counts, not any remark on its row."""
    found = [rows for (_sheet, text), rows in findings.rows.items() if any(one in text for one in phrases)]
    return set().union(*found)


def is_stored(plan, name, value):
    activities = list(plan.activities.all())
    done_when = " ".join(one.done_when for one in activities)
    stored = {
        "plan": [plan.title],
        "activity": [one.title for one in activities],
        "start": [jalali(one.start) for one in activities],
        "finish": [jalali(one.finish) for one in activities],
        "period": [f"{jalali(one.start)} تا {jalali(one.finish)}" for one in activities],
        "indicator": " ".join([done_when, *(one.title for one in plan.indicators.all())]),
        "target": done_when if isinstance(value, str) else [one.target for one in plan.indicators.all()],
        "done_when": done_when,
        "responsible": " ".join(one.responsible for one in activities),
    }
    return value in stored[name]


def is_spanned(plan, value):
    days = value.split(" تا ")
    return any(jalali(one.start) <= days[0] <= days[-1] <= jalali(one.finish) for one in plan.activities.all())


def lost_cells(file, heads, checked, year):
    plans = {plan.title: plan for plan in year.plans.prefetch_related("activities", "indicators", "fundings")}
    merged = named_rows(checked.row_notes, "merged over several rows")
    for number, (title, cells) in file.rows.items():
        for name in cells.keys() - {"amount", "funder", "unit"}:
            phrase = "dates" if name in DATES else heads[file.columns.index(name)]
            if number in named_rows(checked.skipped, phrase, str(cells[name])):
                continue
            is_merged = any(row >= number and file.rows[row][0] == title for row in merged)
            if name in DATES and is_merged and is_spanned(plans[title], cells[name]):
                continue
            if not is_stored(plans[title], name, cells[name]):
                yield number, name


def budgets(year):
    return dict(year.plans.values_list("title").annotate(total=Sum("fundings__pledged", default=0)))


def seed_ranges(*, in_ci, in_release):
    """The first seed is an ordinary test."""
    return [
        range(1),
        pytest.param(range(1, in_ci), marks=pytest.mark.long),
        pytest.param(range(in_ci, in_release), marks=[pytest.mark.long, pytest.mark.release]),
    ]


@pytest.mark.parametrize("seeds", seed_ranges(in_ci=40, in_release=250))
def test_no_cell_is_lost_silently(staff, case, seeds):
    year = build.year(1404, state="planning")
    funder = build.institution(name="شرکت نمونه")
    for seed in seeds:
        with case(seed=seed), translation.override("en"):
            file = RandomPlans(random.Random(seed), funder.name)  # noqa: S311  (the same files at every run)
            page = file.page()
            steps = Steps(staff, plans_importer(year, staff), as_xlsx(page), "plans.xlsx")
            settle(steps, direction="up", repeat="further", remark="import").write()
            assert list(lost_cells(file, page.rows[0], steps.checked, year)) == []
            assert budgets(year) == file.budgets()


@pytest.mark.parametrize("seeds", seed_ranges(in_ci=20, in_release=120))
def test_restated_budget_keeps_the_total(staff, case, seeds):
    year = build.year(1404, state="planning")
    funder = build.institution(name="شرکت نمونه")
    for seed in seeds:
        file = RandomPlans(random.Random(seed), funder.name, has_budgets=True)  # noqa: S311  (repeatable)
        page = file.page()
        restated = file.indicators_page()
        for pages in ([page], [restated], [page, restated], [restated, page]):
            with case(seed=seed, sheets=[one.name for one in pages]):
                steps = Steps(staff, plans_importer(year, staff), as_xlsx(*pages), "plans.xlsx")
                settle(steps, sheet=INCLUDE, direction="up", repeat="further", remark="import").write()
                assert budgets(year) == file.budgets()
