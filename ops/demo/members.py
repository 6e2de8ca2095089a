"""Annual surveys, networks and membership applications of the live demo."""

from typing import Any

from council.models import ProgramYear, Section
from members.domain.checklist import CHECKS, RIGHT
from members.domain.surveys.sales_bands import limits_of
from members.models import Capability, Firm, FirmReturn, Network, NetworkMember, ReturnRound
from members.models.firm import CONFIRMED_FOR
from members.services.returns import close_round, file_return, open_round
from members.services.review import approve_firm
from ops.demo import dates
from ops.demo.context import Demo, pick
from ops.demo.results import give_verdict
from ops.loading.members import loading


def survey_previous_year(demo: Demo, year: ProgramYear) -> None:
    """A survey of the sample's own files is only closed."""
    previous = demo.previous(year)
    by = demo.user("staff")
    opens, due, closes = dates.survey_days(previous.year)
    survey = ReturnRound.objects.filter(year=previous).first()
    if survey is None and opens <= demo.today:
        with demo.on(opens):
            survey = open_round(year=previous, due_on=due, by=by, is_sample=True)
        file_answers(demo, survey, is_open=closes > demo.today)
    if survey and survey.is_open and closes <= demo.today:
        with demo.on(closes):
            close_round(return_round=survey, by=by)


def file_answers(demo: Demo, survey: ReturnRound, *, is_open: bool) -> None:
    """About seven firms in ten answer. While the survey is open, the sample account's firm has not."""
    earlier = FirmReturn.objects.filter(firm__in=Firm.objects.asked_for(survey.year), firm__state=Firm.State.ACTIVE)
    if is_open:
        earlier = earlier.exclude(firm__representatives__user=demo.user("firm"))
    latest = {row.firm_id: row for row in earlier.select_related("firm", "year").order_by("year__year", "pk")}
    in_ten = round(7 * Firm.objects.asked_for(survey.year).count() / max(len(latest), 1))  # some never answer
    for row in latest.values():
        salt = (row.firm.slug, survey.year.year)
        day = dates.day_in(survey.year.year + 1, 2, pick(1, 24, *salt, "day"))
        if day <= demo.today and pick(1, 10, *salt, "answers") > 10 - in_ten:
            with demo.on(day):
                file_return(firm=row.firm, return_round=survey, figures=grown(demo, row, survey.year), by=None)
                give_verdict(demo, row.firm, survey)


def grown(demo: Demo, row: FirmReturn, year: ProgramYear) -> dict[str, Any]:
    salt = (row.firm.slug, year.year)
    people = pick(96, 116, *salt, "people")
    prices = pick(112, 142, *salt, "sales")
    figures: dict[str, Any] = {
        name: round(getattr(row, name) * people / 100) for name in ("staff", "women", "graduates")
    }
    for name in ("exports", "local_sales"):
        figures[name] = getattr(row, name) and round(getattr(row, name) * prices // 100, -6)
    sales = max((figures["exports"] or 0) + (figures["local_sales"] or 0), limits_of(row.sales_band)[0] + 1)
    bands = [key for key, _label in FirmReturn.SALES_BANDS.offered()]
    return figures | {"sales_band": next(band for band in bands if sales <= (limits_of(band)[1] or sales))}


def grow_networks(demo: Demo, year: ProgramYear) -> None:
    """Each summer, a business network gains one or two firms from the sectors of its first member."""
    day = dates.day_in(year.year, 6, 10)
    if day >= demo.today:
        return
    outside = Firm.objects.members_on(day).filter(state=Firm.State.ACTIVE, networks=None).distinct().order_by("pk")
    for network in Network.objects.in_force(day).filter(kind=Network.Kind.BUSINESS):
        if first := network.members.first():
            firms = outside.filter(sections__in=first.firm.sections.all())[: pick(1, 2, network.key, year.year)]
            NetworkMember.objects.bulk_create(
                NetworkMember(network=network, firm=firm, joined_on=day) for firm in firms
            )


def decide_old_applications(demo: Demo) -> None:
    checklist = [{"check": check, "found": RIGHT} for check in CHECKS]
    with demo.on(dates.day_in(demo.years[-2], 1, 15)):
        for firm in Firm.objects.filter(state=Firm.State.APPLIED).order_by("pk"):
            approve_firm(firm=firm, by=demo.user("staff"), seen=firm.row_version, checklist=checklist)


def confirm_profiles(demo: Demo) -> None:
    """The sample's files confirm profiles for a century, so that they never expire. A real one lasts a year."""
    for firm in Firm.objects.filter(confirmed_until__gt=demo.today + CONFIRMED_FOR):
        until = demo.days_ago(pick(0, 120, firm.slug, "confirmed")) + CONFIRMED_FOR
        Firm.objects.filter(pk=firm.pk).update(confirmed_until=until)


def receive_applications(demo: Demo) -> None:
    sections = {row.order: row for row in Section.objects.all()}
    known = loading.Loading(demo.loading, sections, {row.key: row for row in Capability.objects.all()})
    rows = [
        (place, row | {"state": Firm.State.APPLIED, "applied_on": demo.days_ago(2 * number)})
        for number, (place, row) in enumerate(demo.content.rows("applicant"), 1)
    ]
    loading.load_firms(rows, known)
