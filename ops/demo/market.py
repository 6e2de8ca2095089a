"""Tenders and purchase cases of the live demo."""

import datetime as dt
from contextlib import suppress

from django.core.exceptions import ValidationError

from core.data_files.files import rows_of
from council.models import ProgramYear
from market.models import Need, ProcurementCase
from market.services.case_figures import last_due_year, publish_figures
from market.services.cases import CODE_GROUPS, check_case, count_case
from market.services.finding_sync import sync_findings
from members.models import Capability, Firm
from ops.demo import dates
from ops.demo.context import Demo, pick
from ops.loading.market import cases, needs
from persian.codes import random_code
from persian.jalali import year_bounds

OFFICE_PERCENT = 45
REGULARS_PERCENT = 40
REGULAR_REPORTERS = 4


def award_tenders(demo: Demo, year: ProgramYear) -> None:
    """The yearly contracts of ``live.toml``. The open tenders are those of the sample's own files."""
    known = needs.Loading(
        demo.loading,
        firms={firm.slug: firm for firm in Firm.objects.all()},
        capabilities={row.key: row for row in Capability.objects.all()},
        by=demo.user("buyer"),
        number=max(Need.objects.values_list("number", flat=True), default=0),
    )
    for place, row in demo.content.rows("need"):
        need = dates.moved_to(year.year, row, "opened_on", "deadline_on", "decided_on")
        need["amount"] = demo.price(row["amount"], year.year)
        need["answers"] = [bid | {"price": demo.price(bid["price"], year.year)} for bid in row["answers"]]
        if need["decided_on"] < demo.today:
            with demo.on(need["decided_on"]):
                needs.load_need(place, need, known)


def report_purchases(demo: Demo, year: ProgramYear) -> None:
    """The office and a few firms report most purchases, which are drawn from the sample's own."""
    examples = [pair for pair in rows_of(demo.samples, "case") if pair[1]["state"] == ProcurementCase.State.COUNTED]
    if not examples:
        return
    first = year_bounds(year.year)[0]
    rows = []
    members = Firm.objects.active().filter(is_sample=True, active_since__lte=first).order_by("slug")
    slugs = list(members.values_list("slug", flat=True))
    for index in range(pick(22, 32, "purchases", year.year)):
        day = first + dt.timedelta(days=pick(0, 364, "purchase day", index, year.year))
        if day + cases.DECIDED >= demo.today:
            continue
        place, example = examples[pick(0, len(examples) - 1, "purchase", index, year.year)]
        copied = ("buyer", "category", "winner", "claimed", "reasons", "state", "supply", "able")
        row = {name: example[name] for name in copied if name in example}
        row |= {"code": random_code(CODE_GROUPS), "decided_on": day} | reporter(slugs, index, year.year)
        rows.append((place, row | {"amount": demo.price(example["amount"], year.year)}))
    cases.write_cases(rows, demo.loading)


def reporter(slugs: list[str], *seed: int) -> dict[str, str]:
    draw = pick(1, 100, "reporter", *seed)
    if draw <= OFFICE_PERCENT or not slugs:
        return {"account": "facilitator"}
    firms = slugs[:REGULAR_REPORTERS] if draw <= OFFICE_PERCENT + REGULARS_PERCENT else slugs
    return {"account": "firm", "firm": firms[pick(0, len(firms) - 1, "reporting firm", *seed)]}


def publish_purchases(demo: Demo) -> None:
    """The years that the scheduler would have published by today, if any."""
    with suppress(ValidationError):
        publish_figures(by=None, through=last_due_year())


def decide_old_cases(demo: Demo) -> None:
    """Count the cases that the sample left undecided. They join the next period."""
    undecided = [ProcurementCase.State.SUBMITTED, ProcurementCase.State.CHECKED]
    with demo.on(dates.day_in(demo.years[-2], 1, 16)):
        for case in ProcurementCase.objects.filter(state__in=undecided).order_by("pk"):
            if case.state == ProcurementCase.State.SUBMITTED:
                check_case(case=case, by=demo.user("staff"), seen=case.row_version, supply=ProcurementCase.Supply.NO)
                case.refresh_from_db()
            count_case(case=case, by=demo.user("staff"), seen=case.row_version, is_other=True)


def settle_findings(demo: Demo) -> None:
    """What the scheduler would have done when each year was closed."""
    sync_findings()
