"""What the portal promises to who types: counted, not timed, so that a slow machine changes nothing."""

from decimal import Decimal

import pytest

from actionplans.models import ProgressEntry
from council.models import Decision, Meeting, Minutes, Seat
from persian.jalali import format_day, today, year_of
from tests.actionplans import build_plans
from tests.browser.meeting_keys import Keyboard
from tests.support import build

pytestmark = pytest.mark.release
INTERACTIONS = 60
KEY, PRESS = 0.28, 1.5  # seconds: forty words a minute, and a hand that goes to the mouse and back
MONTH = 5 * 60  # seconds
SENTENCE = "جلسه با پیمانکار برگزار شد"


def test_a_real_meeting_goes_from_new_to_published_in_sixty_interactions(desk_of):
    """Twelve people, seven items, three decisions; what is typed as text is no interaction, sending it is one."""
    build.year(year_of(today()))
    build.rule()
    for number in range(12):
        build.seat(f"عضو {number}", Seat.Role.CHAIR if number == 0 else Seat.Role.ACTOR)
    desk = desk_of("facilitator")
    keys = Keyboard(desk.page)

    desk.press("آماده‌سازی جلسه")
    desk.write("#id_held_on", format_day(today(), "numeric", "fa"))
    desk.write("#id_starts_at", "۱۰:۰۰")
    desk.write("#id_place", "شرکت شهرک‌های صنعتی خوزستان")
    with desk.page.expect_navigation():
        desk.tick("[name=_save]")
    keys.press("Escape")
    for number in range(1, 8):
        keys.line(f"بند: موضوع {number}")
    keys.sends("Alt+n")  # everybody is invited
    keys.sends("Alt+n")  # held
    keys.sends("Alt+p")  # the others were there
    desk.page.wait_for_selector("#attendance :focus")
    keys.press("ArrowDown", "3")  # one excused herself
    keys.press("Escape")
    for number in range(1, 8):
        if number in (2, 4, 6):
            keys.line(f"مصوبه به اجماع: پیشنهاد {number} پذیرفته شد.")
            keys.sends("Alt+a")
            keys.press("Escape")
        else:
            keys.line(f"درباره موضوع {number} گفت‌وگو شد.")
        keys.sends("Control+Enter")
    keys.sends("Alt+n")  # confirmed
    desk.press("انتشار صورت‌جلسه", ".stages")

    count = desk.count + keys.presses
    print(f"a meeting of 12 people, 7 items, 3 decisions: {count} interactions")  # noqa: T201  (the promised figure)
    assert Meeting.objects.get().state == "published"
    assert (Minutes.objects.count(), Decision.objects.filter(state="adopted").count()) == (1, 3)
    assert count <= INTERACTIONS


def test_a_months_progress_of_forty_activities_is_typed_in_five_minutes(desk_of, person_in):
    """Every activity has a new figure, every second one a sentence too, by the keyboard alone."""
    plan = build_plans.running_plan(by=person_in("staff"), activities=40)
    desk = desk_of("facilitator")
    typed = 0

    def type_keys(text):
        nonlocal typed
        typed += len(text)
        desk.page.keyboard.insert_text(text)

    def press(key):
        nonlocal typed
        typed += key.count("+") + 1
        desk.page.keyboard.press(key)

    desk.press("ثبت پیشرفت")
    press("Control+Enter")
    for number in range(40):
        type_keys("95")
        if number % 2:
            press("Tab")
            type_keys(SENTENCE)
            press("Control+Enter")
        else:
            press("Enter")
    with desk.page.expect_navigation():
        press("Control+S")

    seconds = typed * KEY + desk.count * PRESS
    print(f"forty activities: {typed} keys, {desk.count} clicks, {seconds:.0f} s at forty words a minute")  # noqa: T201
    entries = ProgressEntry.objects.filter(activity__plan=plan)
    assert set(entries.values_list("percent", flat=True)) == {Decimal(95)}
    assert (entries.count(), entries.filter(narrative=SENTENCE).count()) == (40, 20)
    assert seconds <= MONTH


def test_the_oldest_thing_that_waits_is_one_tap_away(desk_of, person_in):
    """For who reports it is what came back; for who verifies, what was reported first."""
    plan = build_plans.running_plan(by=person_in("staff"), activities=4)
    first, second, back, _silent = plan.activities.order_by("number")
    build.entry(first, narrative="گزارش نخست")
    build.entry(second, narrative="گزارش دوم")
    build.entry(back, returned="برگه حضور پیوست نیست.")

    for role, oldest in (("supervisor", "گزارش نخست"), ("facilitator", "برگه حضور پیوست نیست.")):
        desk = desk_of(role)
        waits = desk.page.locator("#todo a").first
        with desk.page.expect_navigation():
            waits.click()
        assert oldest in desk.page.locator("article, .list tbody tr:not(.group)").first.inner_text()
