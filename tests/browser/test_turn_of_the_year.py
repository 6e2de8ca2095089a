"""The turn of a year by the pages alone: the next one is planned and approved, the old one closed, nothing is lost."""

import datetime as dt
from decimal import Decimal

import pytest

from actionplans.models import ActionPlan, Activity, PlanProposal, ProgressEntry
from council.models import Cluster, Decision, Meeting, ProgramYear, Seat
from tests.actionplans import build_plans
from tests.browser.meeting_keys import Keyboard
from tests.support import build

pytestmark = pytest.mark.release
OLD, NEW = 1403, 1404
TO_VERIFY = "گزارش‌های پیشرفت در انتظار تأیید"  # as the first page calls what waits
RETURNED = "گزارش‌های پیشرفت برگشت‌خورده از ناظر"
UNPAID = "مبالغ مصوب پرداخت‌نشده"


@pytest.fixture
def old_year(person_in):
    """1403 runs with three plans of two activities; one has approved money that is not paid. Six seats, one rule."""
    build.rule()
    for number in range(6):
        build.seat(f"عضو {number}", Seat.Role.CHAIR if number == 0 else Seat.Role.ACTOR)
    by, year = person_in("staff"), build_plans.planning_year(OLD)
    plans = [build.plan(year=year, weight=Decimal(weight)) for weight in ("40", "30", "30")]
    for plan in plans:
        for _number in range(2):
            build.activity(plan, weight=Decimal(50), finish=plan.year.end.replace(day=1))
    decision = build_plans.decide(year, *[(plan, PlanProposal.Act.APPROVE, {}) for plan in plans], by=by)
    Meeting.objects.update(state="published")
    build_plans.services.approve_year(year=year, by=by)
    build_plans.services.start_year(year=year, by=by)
    build.funding(plans[0], approved=1_000_000, decision=decision)
    Cluster.objects.update(years=5)
    return year


def test_the_turn_of_a_year_loses_nothing(old_year, desk_of):
    facilitator, supervisor = desk_of("facilitator"), desk_of("supervisor")
    plan_the_next_year(facilitator)
    meet_without_quorum(facilitator)
    meet_again(facilitator)
    correct_the_day(facilitator)
    start_the_next_year(facilitator)

    report(facilitator, OLD, ["۱۰۰", "۱۰۰", "۱۰۰", "۶۰"])
    report(facilitator, NEW, ["۱۰۰"] * 6)
    verify(supervisor, "۱۴۰۴")
    verify(supervisor, "۱۴۰۳", returned=1, left=1)

    close_the_old_year(facilitator)
    what_was_pending_goes_on(facilitator, supervisor)


def plan_the_next_year(desk):
    desk.press("برنامه‌ها", "#nav-sidebar")
    desk.press("ایجاد سال ۱۴۰۴")
    desk.press("کپی به سال ۱۴۰۴")
    desk.press("پیشنهاد به شورا")
    desk.write("#id_held_on", "۱۳ اسفند ۱۴۰۳")
    desk.press("ثبت پیشنهاد", "#content-main form")


def record_who_came(desk, count):
    """The meeting was held; so many came, the others stayed away."""
    keys = Keyboard(desk.page)
    keys.sends("Alt+n")
    desk.tick("#quorum a.btn")
    desk.page.locator("#attendance .seats input[type=radio]").first.focus()
    keys.press(*["1"] * count, *["4"] * (6 - count))
    desk.press("ذخیره", "#attendance")
    return keys


def meet_without_quorum(desk):
    record_who_came(desk, 3)
    assert "به حد نصاب نرسیده است" in desk.page.inner_text("#quorum")
    desk.press("دعوت نوبت دوم")
    desk.write("#id_held_on", "۲۰ اسفند ۱۴۰۳")
    desk.press("ایجاد جلسه", "#content-main form")


def meet_again(desk):
    """Half of the seats are enough now. One decision more is a mistake, and is taken back before anybody outside reads
    it.
    """
    keys = record_who_came(desk, 3)
    approval = Decision.objects.get(plan_proposals__plan__year__year=NEW, plan_proposals__plan__number=1)
    desk.page.locator(f"#dec-{approval.pk}-mode label").first.click()
    desk.press("ثبت تصویب", f"#dec-{approval.pk}")
    assert ActionPlan.objects.filter(year__year=NEW, approved_by=approval).count() == 3

    keys.press("Escape")
    keys.line("بند: برنامه ۳")
    keys.line("مصوبه به اجماع: برنامه ۳ متوقف شود.")
    desk.tick(".ties > summary:visible")
    desk.press("تغییر برنامه‌ها")
    third = ActionPlan.objects.get(year__year=OLD, number=3)
    desk.tick(f"tr:has-text('{third.title}') summary")
    desk.press("پیشنهاد توقف", f"tr:has-text('{third.title}')")
    desk.press("ثبت پیشنهاد توقف", "main form")
    wrong = Decision.objects.latest("pk")
    desk.press("ثبت تصویب", f"#dec-{wrong.pk}")
    third.refresh_from_db()
    assert third.state == "stopped"

    desk.tick(f"#dec-{wrong.pk} .menu > summary")
    desk.press("ابطال", f"#dec-{wrong.pk}")
    desk.write("#id_why", "شورا درباره برنامه دیگری رأی داده بود.")
    desk.press("ابطال مصوبه", "#content-main form")
    third.refresh_from_db()
    assert third.state == "running"


def correct_the_day(desk):
    """The minutes are public, and then somebody sees that the day is wrong."""
    for step in ("نهایی کردن صورت‌جلسه", "انتشار صورت‌جلسه"):
        desk.press(step, ".stages")
    desk.tick(".object-tools .menu > summary")
    desk.press("دعوت‌نامه‌ها و اصلاحیه‌ها")
    desk.press("اصلاح تاریخ، ساعت یا مکان")
    desk.write("#id_held_on", "۲۱ اسفند ۱۴۰۳")
    desk.write("#id_reason", "روز نادرست نوشته شده بود.")
    desk.press("ذخیره اصلاحیه", "#content-main form")
    meeting = Meeting.objects.get(call=2)
    assert meeting.held_on == dt.date(2025, 3, 10)  # the consequences are previewed first
    desk.press("ذخیره اصلاحیه", "#content-main form")
    desk.page.goto(f"/council/meetings/{meeting.key}/")
    text = desk.page.inner_text("main")
    assert ("۲۱ اسفند ۱۴۰۳" in text, "۲۰ اسفند ۱۴۰۳" in text) == (True, True)


def start_the_next_year(desk):
    desk.page.goto("/admin/")
    desk.press("تصویب سال ۱۴۰۴")
    desk.press("تصویب سال", ".object-tools")
    assert list(ProgramYear.objects.filter(state="running").values_list("year", flat=True)) == [NEW, OLD]


def report(desk, year, figures):
    """The last day of the year; what is late says why."""
    desk.page.goto("/admin/")
    desk.press("ثبت پیشرفت", f"#year-{year}" if desk.page.locator("[id^=year-]").count() > 1 else ".page-head")
    activities = Activity.objects.filter(plan__year__year=year).order_by("plan__number", "number")
    for activity, figure in zip(activities, figures, strict=False):
        desk.write(f"#a{activity.pk}-percent", figure)
        if figure != "۱۰۰":
            desk.write(f"#a{activity.pk}-obstacle", "پیمانکار دیر آمد")
            desk.write(f"#a{activity.pk}-corrective_action", "در سال تازه به پایان می‌رسد")
    desk.press("ذخیره", ".send")
    assert ProgressEntry.objects.filter(activity__in=activities).count() == len(figures)


def verify(desk, year, *, returned=0, left=0):
    """From what waits on the first page, the oldest first: some are returned, and the last ones wait on."""
    desk.page.goto("/admin/")
    desk.press(f"{TO_VERIFY}، سال {year}")
    entries = desk.page.locator("article.report")
    for place in range(entries.count() - left):
        is_back = place < returned
        entries.nth(place).locator(f"input[value={'r' if is_back else 'v'}]").check(force=True)
        if is_back:
            entries.nth(place).locator("[name$=-reason]").fill("برگه حضور پیوست نیست.")
    desk.press("بازبینی و ثبت", ".send")
    desk.press("ثبت نظرها")


def close_the_old_year(desk):
    desk.page.goto("/admin/")
    desk.press("بستن سال ۱۴۰۳")
    text = desk.page.inner_text("#content-main")
    for kind in ("گزارش‌های در انتظار تأیید", "گزارش‌های برگشت‌خورده"):
        assert kind in text
    desk.press("بستن سال", "#content-main form")
    assert ProgramYear.objects.get(year=OLD).state == "closed"


def what_was_pending_goes_on(facilitator, supervisor):
    """One report waits, one came back, and money is not paid: each still stands on its desk, and can be settled."""
    verify(supervisor, "۱۴۰۳")
    facilitator.page.goto("/admin/")
    assert f"{UNPAID}، سال ۱۴۰۳" in facilitator.page.content()
    facilitator.press(f"{RETURNED}، سال ۱۴۰۳")
    assert "برگه حضور پیوست نیست." in facilitator.page.inner_text("#desk")
    facilitator.write("#desk input.num", "۱۰۰")
    facilitator.press("ذخیره", ".send")
    verify(supervisor, "۱۴۰۳")

    reports = ProgressEntry.objects.filter(activity__plan__year__year=OLD)
    assert (reports.count(), reports.waiting().count()) == (5, 0)
    assert not Activity.objects.returned().exists()
    going = Activity.objects.filter(after_year=Activity.AfterYear.GOES_ON)
    assert going.exists()
    assert set(going) == set(Activity.objects.filter(continued_by__isnull=False, after_year="goes_on"))
    assert ActionPlan.objects.get(year__year=OLD, number=1).state == "completed"
