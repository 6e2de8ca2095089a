"""Tenders and purchase cases of the live demo."""

from council.models import ProgramYear
from market.loading import needs
from market.models import Need, ProcurementCase
from market.services.cases import check_case, count_case
from market.services.finding_sync import sync_findings
from members.models import Capability, Firm
from ops.demo import dates
from ops.demo.context import Demo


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


def decide_old_cases(demo: Demo) -> None:
    """Count the cases that the sample left undecided. The published figures stay until staff publish new ones."""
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
