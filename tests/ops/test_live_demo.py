"""``load_cluster --sample --live`` with a small sample, on the days that are hardest for it."""

import datetime as dt

import pytest
import time_machine
from django.core.management import CommandError, call_command
from django.db import connection
from django.utils import timezone

from accounts.views.demo_sign_in import demo_record
from actionplans.models import ActionPlan, Payment, ProgressEntry, Verification
from core.db.statistics import count_rows_anew
from core.db.validation import trusted_data
from council.models import Cluster, Comment, Meeting, ProgramYear
from editions.models import YearEdition
from filing.models import StateChange
from ops.demo import steps
from ops.loading.loading import remove_sample
from persian.jalali import to_gregorian, to_jalali
from tests.conftest import taken_back
from tests.ops.loading.build_files import SMALL_SAMPLE, folder
from tests.ops.loading.counted import rows
from tests.ops.loading.test_load_cluster_sample import run
from tests.support import build

pytestmark = pytest.mark.django_db
PLAN = """
[[plan]]
number = {number}
weight = 50
obstacle = "مانع"
obstacle_en = "An obstacle"
indicator = {indicators}
funding = [{{ institution = "tvto", kind = "cash", amount = 1_000_000_000, subject = "دوره", subject_en = "Courses" }}]
[[plan.activity]]
title = "فعالیت"
title_en = "An activity"
weight = 100
months = [2, 12]
done_when = "پایان"
done_when_en = "It is done"
"""
LIVE = "sample = true" + PLAN.format(number=1, indicators="[]")
LIVE += PLAN.format(number=2, indicators="[{ follows = 1, gain = 12 }]")


@pytest.fixture
def path(tmp_path, settings):
    settings.DEMO = True
    path = folder(tmp_path / "cluster", sample=SMALL_SAMPLE)
    (path.parent / "live.toml").write_text(LIVE, encoding="utf-8")
    return path


def on(*day, hour=9):
    moment = dt.datetime.combine(to_gregorian(*day), dt.time(hour, 5), timezone.get_default_timezone())
    return time_machine.travel(moment.astimezone(dt.UTC))


def later_years():
    return dict(ProgramYear.objects.filter(year__gte=1403).values_list("year", "state"))


@pytest.mark.release
@pytest.mark.long
@pytest.mark.parametrize(
    ("today", "years", "last_report", "reports"),
    [
        ((1405, 1, 1), {1403: "closed", 1404: "running", 1405: "running", 1406: "planning"}, (1404, 12, 29), [1403]),
        ((1404, 4, 15), {1403: "closed", 1404: "running", 1405: "planning"}, (1404, 3, 31), []),
        (
            (1412, 12, 30),
            dict.fromkeys([1403, *range(1407, 1412)], "closed") | {1412: "running", 1413: "planning"},
            (1412, 11, 30),
            [1403, *range(1407, 1412)],
        ),
    ],
)
def test_the_sample_reaches_today_and_nothing_lies_in_the_future(path, today, years, last_report, reports):
    with on(*today, hour=0):
        run(path, "--live")
        now = timezone.now()

    assert later_years() == years
    assert to_jalali(ProgressEntry.objects.latest("as_of").as_of) == last_report
    assert ProgressEntry.objects.waiting().filter(as_of=to_gregorian(*last_report)).exists()
    assert sorted(YearEdition.objects.published().values_list("year__year", flat=True)) == reports
    plans = ActionPlan.objects.filter(year__year__gte=today[0]).order_by("year__year")
    assert list(plans.values_list("state", "is_sample")) == 2 * [("running", True)] + 2 * [("proposed", True)]
    assert (Meeting.objects.get(state="called").held_on - to_gregorian(*today)).days in (7, 8, 9)
    for model, field in ((StateChange, "at"), (Verification, "at"), (Payment, "recorded_at")):
        assert not model.objects.filter(**{f"{field}__gt": now}).exists()


def test_records_carry_the_day_on_which_things_happened(path):
    with on(1404, 3, 5):
        run(path, "--live")

    entry = ProgressEntry.objects.filter(activity__plan__year__year=1404).earliest("pk")
    plan, decision = entry.plan, entry.plan.approved_by
    moments = [
        plan.history.earliest().history_date,
        decision.recorded_at,
        entry.recorded_at,
        entry.verifications.get().at,
    ]
    assert [to_jalali(timezone.localdate(moment)) for moment in moments] == [
        (1403, 11, 20),
        (1404, 1, 18),
        (1404, 3, 1),
        (1404, 3, 4),
    ]


def test_the_same_day_gives_the_same_figures_also_when_the_sample_is_trusted(path):
    def figures(hour):
        with taken_back(), on(1404, 3, 1, hour=hour):
            run(path, "--live")
            entries = ProgressEntry.objects.order_by("pk").values_list("as_of", "percent")
            return [rows(), *entries, *Payment.objects.order_by("pk").values_list("paid_on", "amount")]

    validated = figures(1)
    with trusted_data():
        assert figures(22) == validated


def test_removing_the_sample_gives_the_programme_its_reported_length_back(path):
    def programme():
        return Cluster.objects.values_list("years", "reported_years", "handover_due_year").get()

    with on(1404, 1, 2):
        run(path, "--live")
        assert (programme(), bool(demo_record())) == ((5, 3, 1405), True)
        remove_sample()

    assert (programme(), demo_record(), later_years()) == ((3, 3, 1403), None, {1403: "planning"})


@pytest.mark.long
def test_next_meeting_has_commented_proposal(path):
    with on(1404, 2, 10):
        run(path, "--live")

    assert ActionPlan.objects.awaiting_approval().count() == 2
    assert set(Comment.objects.values_list("came_by", flat=True)) == {"link", "phone"}


def test_without_the_flag_the_sample_ends_where_its_files_end(path):
    run(path)

    assert (later_years(), demo_record()) == ({1403: "running"}, None)


@pytest.mark.parametrize("enter", [lambda path: call_command("load_cluster", path), lambda _path: build.user()])
def test_a_database_with_data_is_never_continued(path, enter):
    enter(path)

    with pytest.raises(CommandError, match="only into an empty database"):
        run(path, "--live", "--language", "en")

    assert not ActionPlan.objects.exists()


def test_unknown_indicator_activity_is_refused(path):
    (path.parent / "live.toml").write_text(LIVE.replace("gain = 12", "gain = 12, activity = 2"), encoding="utf-8")

    with on(1404, 3, 1), pytest.raises(CommandError, match=r"live.toml, plan\[1\].indicator\[0\].activity: .*2"):
        run(path, "--live", "--language", "en")

    assert not ActionPlan.objects.exists()


def test_the_flag_needs_the_sample(path):
    with pytest.raises(CommandError, match="together with --sample"):
        call_command("load_cluster", path, "--live", "--language", "en")


@pytest.mark.postgresql
def test_the_query_planner_knows_the_uncommitted_sample_before_it_is_continued(path, monkeypatch):
    def count_entries(demo):
        with connection.cursor() as cursor:
            cursor.execute("SELECT reltuples FROM pg_class WHERE relname = 'actionplans_progressentry'")
            estimates.append(cursor.fetchone()[0])

    estimates = []
    monkeypatch.setattr(steps, "EACH_YEAR", [])
    monkeypatch.setattr(steps, "TODAY", [count_entries])
    count_rows_anew()

    with on(1404, 3, 1):
        run(path, "--live")

    assert estimates == [ProgressEntry.objects.count()] != [0]
