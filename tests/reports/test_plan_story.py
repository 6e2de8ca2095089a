"""The story of a plan in its history: what was said, decided and changed."""

from decimal import Decimal

import pytest

from actionplans.models import ActionPlan, Baseline, BaselineActivity
from council.models import Statement
from tests.reports.build_year import day, small_year
from tests.reports.shown import section
from tests.support import build

pytestmark = pytest.mark.django_db
PAGE = "/progress/1403/plans/1/history/?as_of=1403-06-31"


def story(response):
    """(kind, day, title, lines) of every event."""
    found = []
    for event in section(response, "story").all("li"):
        meta = event.one("p", class_="story__meta")
        lines = [line.text for line in event.all("p") if "story__meta" not in line.attributes["class"]]
        found.append((meta.one("b").text, meta.one("time").text, event.one("h3").text, lines))
    return found


def test_the_story_goes_from_the_source_to_the_decision(client):
    made = small_year()
    source = made.decision.source
    Statement.objects.create(
        source=source, order=1, topic="ideas", speaker="مهدی چنانی", text="ایده‌های نو ارزیابی می‌شود."
    )
    made.meeting.source = source
    made.meeting.save()
    ActionPlan.objects.filter(pk=made.one.pk).update(from_source="statement ideas")

    events = story(client.get(PAGE))

    assert events == [
        ("نقل‌قول", "۲۶ اردیبهشت ۱۴۰۳", "ایده‌های نو ارزیابی می‌شود.", ["مهدی چنانی"]),
        ("مصوبه", "۲۶ اردیبهشت ۱۴۰۳", "مصوبه ۱۴۰۳/۰۱-۰۱: نُه برنامه عمل تصویب شد.",
         ["صورت‌جلسه شماره ۱", "حاضران و تعداد آرا گزارش نشده است."]),
    ]  # fmt: skip
    assert section(client.get(PAGE), "story").links()[:3] == [
        ("ایده‌های نو ارزیابی می‌شود.", "/council/meetings/1403-01/#source"),
        ("مصوبه ۱۴۰۳/۰۱-۰۱: نُه برنامه عمل تصویب شد.", "/council/decisions/1403-01-01/"),
        ("صورت‌جلسه شماره ۱", "/council/meetings/1403-01/"),
    ]


@pytest.mark.parametrize(
    ("noted", "event"),
    [
        ("meeting.agenda[0]", ("بند دستور جلسه", "تصویب برنامه‌ها")),
        ("meeting.agenda[7]", None),
        ("statement none", None),
        ("یادداشت دبیر", ("منشأ", "یادداشت دبیر")),
    ],
)
def test_the_origin_is_what_was_noted_if_it_is_there(client, noted, event):
    made = small_year()
    made.meeting.source = made.decision.source
    made.meeting.save()
    made.meeting.agenda.update(title="تصویب برنامه‌ها")
    ActionPlan.objects.filter(pk=made.one.pk).update(from_source=noted)

    found = [
        (kind, title)
        for kind, _day, title, _lines in story(client.get(PAGE))
        if kind in {"بند دستور جلسه", "منشأ", "نقل‌قول"}
    ]

    assert found == ([event] if event else [])


def test_a_new_baseline_tells_what_it_changed_and_by_which_decision(client):
    made = small_year()
    goal = build.indicator(made.one, title="بنگاه‌ها", target=Decimal(50))
    amend = build.adopted_decision(build.agenda_item(build.meeting(2, held_on=day(8, 1), state="published")))
    made.one.weight, made.works.weight, made.works.finish, made.works.title = 55, 70, day(3, 20), "کار پیوسته نو"
    made.milestone.weight = 20
    build.activity(made.one, Decimal(10), title="کار تازه", start=day(9, 1), finish=day(9, 30))
    for row in (made.one, made.works, made.milestone):
        row.save()
    build.approve(made.one, amend)

    events = [event for event in story(client.get("/progress/1403/plans/1/history/")) if event[0] == "نسخه مصوب ۲"]

    assert events == [
        ("نسخه مصوب ۲", "۱ آبان ۱۴۰۳", "شورا نسخه جدید برنامه را تصویب کرد.", [
            "وزن برنامه: از ۶۰ به ۵۵ تغییر کرد",
            "کار پیوسته نو: وزن از ۵۰ به ۷۰ تغییر کرد",
            "کار پیوسته نو: تاریخ پایان از ۱۰ خرداد ۱۴۰۳ به ۲۰ خرداد ۱۴۰۳ تغییر کرد",
            "کار پیوسته نو: نام قبلی «کار پیوسته»",
            "نقطه پایان: وزن از ۵۰ به ۲۰ تغییر کرد",
            "کار تازه: با وزن ۱۰ اضافه شد",
            "هدف بنگاه‌ها: ۵۰",
            "طبق مصوبه ۱۴۰۳/۰۲-۰۱",
        ]),
    ]  # fmt: skip
    assert goal.target == 50
    assert weights(client.get(PAGE)) == ["۵۰", "۵۰"]
    assert weights(client.get("/progress/1403/plans/1/history/?as_of=1403-08-01")) == ["۷۰", "۲۰", "۱۰"]


def test_a_dropped_activity_and_target_are_told(client):
    made = small_year()
    goal = build.indicator(made.two, title="بنگاه‌ها", target=Decimal(50))
    build.approve(made.two, made.decision, in_force_on=day(5, 1))
    made.two.indicators.update(target=60)
    build.approve(made.two, made.decision, in_force_on=day(6, 1))
    fresh = build.activity(made.two, Decimal(100), title="کار دیگر", start=day(8, 1), finish=day(8, 1))
    last = Baseline.objects.create(plan=made.two, version=4, weight=40, decision=made.decision, in_force_on=day(7, 1))
    BaselineActivity.objects.create(
        baseline=last, activity=fresh, title=fresh.title, weight=100, start=fresh.start, finish=fresh.finish,
        profile="milestone",
    )  # fmt: skip

    lines = {kind: lines for kind, _day, _title, lines in story(client.get("/progress/1403/plans/2/history/"))}

    by = "طبق مصوبه ۱۴۰۳/۰۱-۰۱"
    assert [lines[f"نسخه مصوب {version}"] for version in "۲۳۴"] == [
        ["هدف بنگاه‌ها: ۵۰", by],
        ["هدف بنگاه‌ها: از ۵۰ به ۶۰ تغییر کرد", by],
        ["کار دیگر: با وزن ۱۰۰ اضافه شد", f"{made.later.title}: حذف شد", f"هدف {goal.title}: حذف شد", by],
    ]


def test_a_stopped_plan_tells_its_decision(client):
    made = small_year()
    stop = build.adopted_decision(
        build.agenda_item(build.meeting(2, held_on=day(4, 10), state="published")), text="توقف تا تأمین منبع"
    )
    ActionPlan.objects.filter(pk=made.one.pk).update(state="stopped", stopped_by=stop, stopped_on=day(4, 10))

    response = client.get(PAGE)

    assert [event for event in story(response) if event[0] == "متوقف"] == [
        ("متوقف", "۱۰ تیر ۱۴۰۳", "توقف طبق مصوبه ۱۴۰۳/۰۲-۰۱: توقف تا تأمین منبع",
         ["پیشرفت گزارش‌شده و تأییدشده از آن تاریخ ثابت می‌ماند. وزن و پیشرفت برنامه‌ای تغییر نمی‌کند."]),
    ]  # fmt: skip
    assert (
        section(client.get("/en/progress/1403/plans/1/"), "headline").text
        == "Stopped 15.0% done By council decision of 30 June 2024"
    )


def weights(response):
    """Of the activities in force."""
    notes = [note.text.split() for note in section(response, "reports").all("p", class_="note")]
    return [words[1] for words in notes if words[0] == "وزن"]
