"""The supervisor's desk: what waits, the review, and what is written then."""

import datetime as dt
import re
from decimal import Decimal

import pytest

from actionplans.models import Verification
from council.models import ProgramYear
from tests.actionplans.build_desk import (
    VERIFY,
    address,
    approved_plan,
    confirm,
    dated_plan,
    decide,
    evidence,
    reading,
    waiting,
)
from tests.support import build

pytestmark = pytest.mark.django_db


def items(response):
    return {item.prefix: item for item in response.context["items"]}


def test_the_page_opens_on_the_oldest_year_that_waits_and_on_a_closed_one_last(client, supervisor):
    for number in (1403, 1404):
        waiting(approved_plan(year=build.year(number))[1][0])
    client.force_login(supervisor)

    while_running = client.get(address(VERIFY)).context["year"].year
    ProgramYear.objects.filter(year=1403).update(state=ProgramYear.State.CLOSED)

    assert (while_running, client.get(address(VERIFY)).context["year"].year) == (1403, 1404)


def test_the_oldest_entry_stands_first_with_plan_jump_and_evidence(client, supervisor):
    _plan, (first, second) = dated_plan("60", "40")
    build.entry(second, Decimal("30"), as_of=build.APPROVAL_DAY, verified=Decimal("28"))
    newer, older = waiting(first, "55"), waiting(second, "40")
    file = evidence(older)
    client.force_login(supervisor)

    response = client.get(address(VERIFY))

    shown = items(response)
    assert list(shown) == [f"e{newer.pk}", f"e{older.pk}"]
    item = shown[f"e{older.pk}"]
    assert (round(float(item.planned), 2), item.before, item.figure, item.jump) == (50.96, Decimal("28"), 40, 12)
    text = response.content.decode()
    assert f'href="/files/{file.file_id}/"' in text
    assert "۲۰۰ کیلوبایت" in text


def test_the_same_number_of_queries_for_one_and_for_many(client, supervisor, django_assert_num_queries):
    plan, (activity,) = approved_plan("100")
    build.entry(activity, as_of=build.APPROVAL_DAY, verified=Decimal(5))
    evidence(waiting(activity))
    reading(plan)
    client.force_login(supervisor)
    client.get(address(VERIFY))

    with django_assert_num_queries(20):
        client.get(address(VERIFY))
    for _number in range(3):
        plan, activities = approved_plan(*["10"] * 10)
        for one in activities:
            evidence(waiting(one))
        reading(plan)
    with django_assert_num_queries(20):
        client.get(address(VERIFY))


def test_the_review_marks_what_is_a_sample(client, supervisor):
    (sample, (first, second)), (_plan, (third,)) = approved_plan("50", "50"), approved_plan()
    type(sample).objects.filter(pk=sample.pk).update(is_sample=True)
    rows = [waiting(activity, "45") for activity in (first, second, third)]
    client.force_login(supervisor)

    review = decide(client, *zip([f"e{row.pk}" for row in rows], "vrv", [""] * 3, ["", "برگه نیست.", ""], strict=True))

    lists = review.text.partition('id="verified-title"')[2]
    marked = ['class="tag">نمونه' in line for line in re.findall(r"<li>.*?</li>", lists, re.DOTALL)]
    assert marked == [True, False, True]  # two are verified, then stands the one that is returned


@pytest.mark.parametrize("page", ["verify/", "progress/", "actionplan/year/1403/"])
@pytest.mark.parametrize(("samples", "labels"), [(0, []), (1, ["Sample"]), (2, ["Sample data"])])
def test_only_mixed_plans_have_their_own_labels(client, supervisor, facilitator, page, samples, labels):
    for number in range(2):
        plan, (activity,) = approved_plan()
        type(plan).objects.filter(pk=plan.pk).update(is_sample=number < samples)
        waiting(activity, "45")
    client.force_login(supervisor if page == "verify/" else facilitator)

    response = client.get(f"/en/admin/actionplans/{page}")

    assert response.status_code == 200
    assert re.findall(r'class="tag">(Sample[^<]*)', response.text) == labels


def test_the_review_writes_nothing_and_its_way_back_keeps_what_was_typed(client, supervisor):
    _plan, (activity,) = approved_plan()
    entry = waiting(activity)
    client.force_login(supervisor)
    review = decide(client, (f"e{entry.pk}", "o", "40", "دلیل من"))

    back = client.post(address(VERIFY), dict(review.context["carried"]) | {"act": "back", "year": "1403"})

    form = items(back)[f"e{entry.pk}"].form
    assert [form[name].value() for name in ("decision", "figure", "reason")] == ["o", "40", "دلیل من"]
    assert Verification.objects.count() == 0


def test_a_reading_may_be_returned_or_verified_with_another_value(client, supervisor):
    plan, _activities = approved_plan()
    one, two = reading(plan), reading(plan)
    client.force_login(supervisor)

    confirm(client, (f"r{one.pk}", "r", "", "شمارش ناقص است."), (f"r{two.pk}", "o", "1234.5", "سه تکراری."))

    assert list(Verification.objects.order_by("pk").values_list("reading", "verdict", "value", "reason")) == [
        (one.pk, "returned", None, "شمارش ناقص است."),
        (two.pk, "verified", Decimal("1234.50"), "سه تکراری."),
    ]


def test_what_was_decided_but_not_reviewed_is_not_written(client, supervisor):
    _plan, (first, second) = approved_plan("50", "50")
    ticked, typed = waiting(first, "48"), waiting(second, "45")
    evidence(ticked)
    client.force_login(supervisor)
    data = {"act": "review", "year": "1403", f"e{ticked.pk}-decision": "v", f"e{typed.pk}-decision": "v"}

    review = client.post(address(VERIFY), data)
    sent = dict(review.context["carried"]) | {"act": "confirm", "year": "1403", "key": "k", "chosen": f"e{ticked.pk}"}
    client.post(address(VERIFY), sent)

    assert sent[f"e{typed.pk}-decision"] == "v"
    assert list(Verification.objects.values_list("entry", flat=True)) == [ticked.pk]


PLAIN_OR_NOT = [  # percent, verified before, a file behind it, what keeps it from being ticked for many
    ("48", "40", True, []),
    ("48", "20", True, []),  # a jump of 28 points, but within the plan of 50.82
    ("55", "45", True, []),  # above the plan, but a jump of 10 points only
    ("52", "0", True, []),  # as planned, roughly
    ("70", "44", True, []),  # no further ahead of plan than before
    ("56", "0", True, ["۵۶ واحد درصد افزایش، جلوتر از برنامه"]),
    ("48", "40", False, ["بدون مستندات"]),
    ("45", "48", True, ["کمتر از مقدار تأییدشده"]),
    ("40", "35", True, ["عقب از برنامه، بدون اقدام اصلاحی"]),
]


def test_only_plain_rows_are_ticked_for_many(client, supervisor, case, time_machine):
    time_machine.move_to("2025-03-20T12:00+03:30")  # the year's last day
    _plan, activities = dated_plan(*["10"] * len(PLAIN_OR_NOT))
    entries = []
    for activity, (percent, before, has_file, _flags) in zip(activities, PLAIN_OR_NOT, strict=True):
        build.entry(activity, Decimal(before), as_of=build.APPROVAL_DAY, verified=Decimal(before))
        entries.append(waiting(activity, percent, fall_reason="—"))
        if has_file:
            evidence(entries[-1])
    client.force_login(supervisor)

    page = client.get(address(VERIFY))

    ticks = set(re.findall(r'name="listed"[^>]*value="(\w+)"', page.content.decode()))
    for entry, (percent, before, has_file, flags) in zip(entries, PLAIN_OR_NOT, strict=True):
        with case(percent=percent, before=before, has_file=has_file):
            prefix = f"e{entry.pk}"
            assert items(page)[prefix].flags == flags
            assert (prefix in ticks) == (not flags)
            answer = client.post(address(VERIFY), {"act": "select", "year": "1403", "listed": [prefix]})
            assert answer.context["decided"] == (not flags)
            assert Verification.objects.count() == len(PLAIN_OR_NOT)


def test_a_newer_report_of_the_same_activity_is_told(client, supervisor):
    _plan, (activity,) = approved_plan()
    old = build.entry(activity, 40, as_of=dt.date(2024, 8, 21))
    new = waiting(activity, "48")
    client.force_login(supervisor)

    shown = items(client.get(address(VERIFY)))

    assert [shown[f"e{one.pk}"].is_superseded for one in (old, new)] == [True, False]


def test_one_plan_can_be_looked_at_alone(client, supervisor):
    _one, (first,) = approved_plan("100", weight=Decimal("50"))
    _two, (second,) = approved_plan("100", weight=Decimal("50"))
    waiting(first)
    entry = waiting(second)
    client.force_login(supervisor)

    assert list(items(client.get(address(VERIFY), {"plan": "2"}))) == [f"e{entry.pk}"]


def test_an_empty_desk_says_what_will_stand_there(client, supervisor):
    approved_plan()
    client.force_login(supervisor)

    assert "تا زمانی که آن‌ها را تأیید کنید یا برگشت دهید" in client.get(address(VERIFY)).content.decode()


def test_english_shows_latin_digits_and_gregorian_days(client, supervisor):
    _plan, (activity,) = approved_plan()
    waiting(activity, "45.5")
    client.force_login(supervisor)

    text = client.get(address(VERIFY, "en")).content.decode()

    assert "for 21 Sep" in text
    assert "45.5%" in text


def test_the_history_shows_every_entry_and_every_word_on_it(client, supervisor, django_assert_num_queries):
    _plan, (activity,) = approved_plan()
    entry = build.entry(activity, Decimal("60"), as_of=dt.date(2024, 6, 20), narrative="کار شد", returned="برگه نیست")
    build.verification(entry, percent=Decimal("55"), reason="برگه رسید")
    evidence(entry)
    client.force_login(supervisor)
    path = f"/admin/actionplans/activities/{activity.pk}/progress/"

    text = client.get(path).content.decode()

    for part in ["۶۰٪ تا ۳۱ خرداد ۱۴۰۳", "کار شد", "برگه نیست", "تأییدشده: ۵۵٪", "برگه رسید", "برگه.pdf"]:
        assert part in text
    with django_assert_num_queries(11):
        client.get(path)
    assert client.get("/admin/actionplans/activities/999999999999999999999/progress/").status_code == 404


@pytest.mark.parametrize(("stopped_on", "before"), [(None, 20), (dt.date(2024, 6, 10), 10)])
def test_the_jump_is_from_the_last_verified_figure_that_counts_on_the_day(client, supervisor, stopped_on, before):
    plan, (work,) = approved_plan("100")
    for month, percent in ((7, 20), (6, 10), (10, 50)):
        build.entry(work, as_of=dt.date(2024, month, 1), verified=Decimal(percent))
    taken_back = build.entry(work, as_of=dt.date(2024, 8, 1), verified=Decimal(30))
    build.verification(taken_back, verdict=Verification.Verdict.RETURNED, reason="بی‌سند")
    entry = waiting(work, "40")
    if stopped_on:
        stopped = {"state": "stopped", "stopped_on": stopped_on, "stopped_by": build.adopted_decision()}
        type(plan).objects.filter(pk=plan.pk).update(**stopped)
    client.force_login(supervisor)

    assert items(client.get(address(VERIFY)))[f"e{entry.pk}"].before == before
