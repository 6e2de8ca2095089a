"""The sweep's data sets, each written into the database of this process."""

import datetime as dt
from pathlib import Path
from tempfile import TemporaryDirectory

from django.contrib.auth.hashers import make_password
from django.core.management import call_command

from accounts.models import User
from actionplans.models import ActionPlan
from benchmarks.bulk_data import add_firms, analyse
from benchmarks.payments import add_payments
from benchmarks.reported_plans import add_plans
from core.paths import PROGRAM
from council.models import Meeting, ProgramYear
from council.services import freeze_missing
from filing import data_checks
from members.models import Firm
from ops.demo.startup import load_sample
from ops.loading.growing import KINDS, grow
from ops.loading.own_cluster import empty_cluster_text
from ops.setup.finish import make_administrator
from persian.jalali import month_bounds, today, year_of
from post.delivery import deliver_due
from search.indexing import refresh_entries
from tests.support import build

CLERK = "clerk@example.org"


def build_demo() -> None:
    """What ``make run`` loads."""
    load_sample(PROGRAM / "samples" / "khuzestan" / "reported.toml", is_new=True)


def enlarge_demo(times: int) -> None:
    """Multiply its firms, decisions, enrolments and progress reports, and add their dues and course fees."""
    grow({kind: model.objects.count() * times for kind, (model, _add) in KINDS.items()})
    add_payments()


def build_office() -> None:
    """What ``setup`` makes for one clerk, then this year so far: a council, nine plans and sixty members."""
    make_administrator(name="کارشناس دبیرخانه", address=CLERK, password=make_password(None))
    with TemporaryDirectory() as folder:
        file = Path(folder, "cluster.toml")
        file.write_text(empty_cluster_text(name="خوشه فرش", province="فارس", without_modules=True), encoding="utf-8")
        call_command("load_cluster", str(file), verbosity=0)
    year = ProgramYear.objects.get(year=year_of(today()))
    year.state = ProgramYear.State.RUNNING
    year.approved_on = year.start
    year.save()
    month_ends = [last for month in range(1, 13) if (last := month_bounds(year.year, month)[1]) < today()]
    first, *_others = hold_meetings(year, [year.start, *month_ends[2::3]])
    decision = first.agenda.earliest("order").decisions.get()
    add_plans(year, 9, months=len(month_ends), decision=decision, clerk=User.objects.get(email=CLERK))
    add_firms(range(60))
    freeze_missing()  # the meetings were written as published, without their minutes


def hold_meetings(year: ProgramYear, days: list[dt.date]) -> list[Meeting]:
    build.rule()
    seats = [build.seat(institution=build.institution(name=f"اداره {number}")) for number in range(9)]
    meetings = [build.meeting(year=year, held_on=day, state=Meeting.State.PUBLISHED) for day in days]
    for meeting in meetings:
        for seat in seats:
            build.attendance(meeting, seat)
        for _item in range(3):
            build.adopted_decision(build.agenda_item(meeting))
        build.action_item(meeting, seat=seats[0])
    return meetings


def settle() -> None:
    """Leave records to review, and bring the search index, the outbox and the planner's statistics up to date."""
    add_findings()
    refresh_entries()
    run_scheduled_jobs()
    while deliver_due():
        pass
    analyse()


def add_findings() -> None:
    """Two plans of one title, and a doubted consent for every twentieth listed member."""
    newest, other = ActionPlan.objects.filter(year=ProgramYear.objects.current()).order_by("-number")[:2]
    ActionPlan.objects.filter(pk=newest.pk).update(title=other.title)
    listed = list(Firm.objects.active().filter(is_listed=True).order_by("pk").values_list("pk", flat=True))
    Firm.objects.filter(pk__in=listed[::20]).update(doubted_consents=list(Firm.CONSENTS))


def run_scheduled_jobs() -> None:
    """Raises RuntimeError if nothing is left to review, because the dashboard would then look cheaper than it is."""
    call_command("tick")
    data_checks.scan()
    if not any(map(data_checks.count_for, User.objects.filter(is_staff=True))):
        raise RuntimeError("The data set has no records to review.")
