"""What a process keeps of the years' figures: always what reading everything gives, and only what changed is read."""

import datetime as dt
import random
from decimal import Decimal

import pytest
import time_machine
from django.contrib.auth.models import AnonymousUser

from actionplans.domain.progress import facts_kept, figures
from actionplans.models import ActionPlan, Activity, ProgressEntry, Verification
from council.models import Revocation
from filing.models import ValueCorrection
from persian import jalali
from tests.actionplans.test_figures import write_worked_case
from tests.support import build

pytestmark = pytest.mark.django_db
NOW = dt.datetime(2025, 1, 5, 9, tzinfo=dt.UTC)
STEPS, SEEDS = 40, range(2)


@pytest.fixture
def kept(monkeypatch):
    """As in a process that serves pages: what a test writes counts as written for good."""
    made = facts_kept.KeptFacts()
    monkeypatch.setattr(facts_kept, "may_be_taken_back", lambda: False)
    monkeypatch.setattr(figures, "KEPT", made)
    return made


@pytest.fixture
def reads(monkeypatch):
    """By what entries were asked for."""
    asked, before = [], facts_kept.entries_by_activity

    def spy(where):
        asked.append(where)
        return before(where)

    monkeypatch.setattr(facts_kept, "entries_by_activity", spy)
    return asked


@pytest.fixture
def year():
    with time_machine.travel(NOW, tick=False):
        yield write_worked_case()


def told(year, day):
    """All that pages say of a year and of its plans alone."""
    whole = figures.year_progress(year, user=AnonymousUser(), day=day)
    alone = [
        figures.plan_progress(ActionPlan.objects.select_related("year").get(pk=row.plan.pk), day=day)
        for row in whole.plans
    ]
    return (
        [(row.figures, row.series, row.later) for row in (whole, *whole.plans, *alone)],
        [row.figures for row in figures.progress_of_years([year], user=AnonymousUser())],
    )


def read_anew(year, day):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(facts_kept, "may_be_taken_back", lambda: True)
        return told(year, day)


def correct_title(work, title):
    """As ``filing.corrections`` writes it."""
    former = work.baseline_rows.first()
    if former is None:
        return
    ValueCorrection.objects.create(
        model="actionplans.activity", object_key=work.key, row_id=work.pk, field="title", value=title, reason="اشتباه"
    )
    Activity.objects.filter(pk=work.pk).update(slips={"title": {former.title: title}})


def happenings(dice, people):
    """What changes a year: reports, verdicts on old and new ones, baselines, a decision taken back, a stopped plan."""
    work = dice.choice(Activity.objects.select_related("plan").order_by("pk"))
    day = dt.date(2024, 3, 20) + dt.timedelta(days=dice.randrange(290))
    report = dice.choice(ProgressEntry.objects.order_by("pk"))
    recorded = dt.datetime.combine(day, dt.time(9), tzinfo=dt.UTC) + dt.timedelta(days=dice.choice([0, 3, 50]))
    yield lambda: build.entry(work, Decimal(dice.randint(0, 100)), day, people[0], recorded_at=min(recorded, NOW))
    yield lambda: build.verification(report, percent=Decimal(dice.randint(0, 100)), by=people[1])
    yield lambda: build.verification(report, verdict=Verification.Verdict.RETURNED, reason="بی‌سند", by=people[1])
    yield lambda: build.approve(work.plan, build.adopted_decision(), in_force_on=day) if dice.random() < 0.3 else None
    yield lambda: correct_title(work, f"فعالیت {dice.random()}")
    newest = work.plan.baselines.order_by("-version").first()
    if newest and newest.version > 1 and dice.random() < 0.3:
        yield lambda: Revocation.objects.create(decision=newest.decision, reason="اشتباه")
    if dice.random() < 0.1:
        decision = build.adopted_decision()
        rows = ActionPlan.objects.filter(pk=work.plan_id)
        yield lambda: rows.update(state="stopped", stopped_on=day, stopped_by=decision)


@pytest.mark.parametrize("seed", SEEDS)
def test_after_any_change_the_kept_figures_are_those_of_reading_everything(kept, year, seed):
    dice, people = random.Random(seed), [build.user("عامل"), build.user("ناظر")]  # noqa: S311  (no secret)
    days = [*(day for day in jalali.month_ends(1403) if day < NOW.date()), NOW.date()]

    for _step in range(STEPS):
        for _change in range(dice.choice([1, 1, 3])):
            dice.choice(list(happenings(dice, people)))()
        day = dice.choice(days)
        assert told(year, day) == read_anew(year, day), day


def test_while_nothing_changes_one_question_is_asked_and_nothing_is_computed(
    kept, year, reads, monkeypatch, django_assert_num_queries
):
    first = figures.year_progress(year, user=AnonymousUser())
    series = first.series
    reads.clear()
    with django_assert_num_queries(2):  # the plans, and whether anything is new
        again = figures.year_progress(year, user=AnonymousUser())
    assert (again.figures is first.figures, again.series is series, reads) == (True, True, [])


def test_after_a_report_only_its_activity_is_read(kept, year, reads):
    figures.year_progress(year, user=AnonymousUser())
    reads.clear()
    work = Activity.objects.first()
    build.entry(work, as_of=NOW.date())
    build.verification(ProgressEntry.objects.latest("pk"), percent=Decimal(70))
    found = figures.year_progress(year, user=AnonymousUser())

    assert reads == [{"activity__in": [work.pk], "pk__gte": 0}]
    assert found.figures == figures.year_progress(year, user=AnonymousUser(), day=NOW.date()).figures


def test_a_report_without_a_verdict_is_read_alone(kept, year, reads):
    figures.year_progress(year, user=AnonymousUser())
    reads.clear()
    work = ProgressEntry.objects.latest("pk").activity
    entry = build.entry(work, as_of=dt.date(2024, 4, 1))

    assert told(year, NOW.date()) == read_anew(year, NOW.date())
    assert reads == [{"activity__in": [work.pk], "pk__gte": entry.pk}]


def test_a_report_that_was_overtaken_on_its_own_activity_is_noticed(kept, year):
    work, by = Activity.objects.first(), build.user()
    first = ProgressEntry.objects.latest("pk").pk + 5
    build.entry(work, Decimal(10), dt.date(2024, 12, 1), by, pk=first + 1)
    told(year, NOW.date())
    build.entry(work, Decimal(95), NOW.date(), by, pk=first)

    assert told(year, NOW.date()) == read_anew(year, NOW.date())


def test_an_overtaken_commit_that_is_longer_than_the_window_is_read_whole(kept, year, monkeypatch):
    monkeypatch.setattr(facts_kept, "WINDOW", 3)
    work, by = Activity.objects.first(), build.user()
    first = ProgressEntry.objects.latest("pk").pk + 1
    build.entry(Activity.objects.last(), Decimal(10), NOW.date(), by, pk=first + 5)
    told(year, NOW.date())
    build.entry(work, Decimal(95), NOW.date(), by, pk=first)
    build.entry(work, Decimal(20), dt.date(2024, 12, 1), by, pk=first + 4)

    assert told(year, NOW.date()) == read_anew(year, NOW.date())


def test_a_report_that_a_plans_page_has_read_counts_once_in_the_year(kept, year):
    """Also among those that became known after the end of their month."""
    one, other = (plan.activities.first() for plan in ActionPlan.objects.filter(stopped_on=None)[:2])
    told(year, NOW.date())
    for work in (other, one):
        build.entry(work, as_of=dt.date(2024, 4, 1))
    figures.plan_progress(one.plan)
    build.entry(one, as_of=dt.date(2024, 4, 2))

    assert told(year, jalali.month_ends(1403)[2]) == read_anew(year, jalali.month_ends(1403)[2])


def test_a_report_that_is_overtaken_while_its_activity_is_read_is_noticed(kept, year):
    work, by = Activity.objects.first(), build.user()
    first = ProgressEntry.objects.latest("pk").pk + 1
    kept.look()
    build.entry(work, Decimal(10), dt.date(2024, 12, 1), by, pk=first + 1)
    kept.of_year(year, list(year.plans.all()))
    build.entry(work, Decimal(95), NOW.date(), by, pk=first)

    assert told(year, NOW.date()) == read_anew(year, NOW.date())


def test_a_plan_that_stops_keeps_what_was_reported_up_to_that_day(kept, year):
    """Also where a later report of the same month stands among the kept ones."""
    plan, by = ActionPlan.objects.filter(stopped_on=None).first(), build.user()
    for day, percent in ((5, 10), (20, 90)):
        for work in plan.activities.all():
            build.entry(work, Decimal(percent), dt.date(2024, 12, day), by)
    told(year, NOW.date())
    ActionPlan.objects.filter(pk=plan.pk).update(
        state="stopped", stopped_on=dt.date(2024, 12, 10), stopped_by=build.adopted_decision()
    )

    assert told(year, NOW.date()) == read_anew(year, NOW.date())


def test_many_changes_are_read_with_their_plans(kept, year, reads, monkeypatch):
    monkeypatch.setattr(facts_kept, "FEW", 1)
    figures.year_progress(year, user=AnonymousUser())
    reads.clear()
    for work in Activity.objects.all():
        build.entry(work, as_of=NOW.date())

    assert told(year, NOW.date()) == read_anew(year, NOW.date())
    assert reads == [{"activity__plan__year": year.pk}]


def test_a_commit_that_was_overtaken_by_a_later_one_is_noticed(kept, year):
    work, by = Activity.objects.first(), build.user()
    first = ProgressEntry.objects.latest("pk").pk + 5  # two are being written; the second is done first
    build.entry(work, Decimal(10), NOW.date(), by, pk=first + 1)
    told(year, NOW.date())
    build.entry(Activity.objects.last(), Decimal(95), NOW.date(), by, pk=first)

    assert told(year, NOW.date()) == read_anew(year, NOW.date())


def test_rows_of_a_restored_backup_take_the_place_of_those_with_the_same_ids(kept, year):
    work, by = Activity.objects.first(), build.user()
    entry = build.entry(work, Decimal(10), NOW.date(), by)
    told(year, NOW.date())
    ProgressEntry.objects.filter(pk=entry.pk).erase_sample()
    build.entry(Activity.objects.last(), Decimal(95), NOW.date(), by, pk=entry.pk, recorded_at=NOW - dt.timedelta(1))

    assert told(year, NOW.date()) == read_anew(year, NOW.date())


def test_what_a_transaction_reads_is_not_kept(year):
    """Each test is one."""
    before = dict(figures.KEPT.facts)

    figures.year_progress(year, user=AnonymousUser())

    assert figures.KEPT.facts == before
