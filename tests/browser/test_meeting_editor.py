"""A meeting is entered faster than in a word processor: by keyboard, counted, in a real browser."""

import datetime as dt
from decimal import Decimal

import pytest
from django.test import Client
from django.urls import reverse

from actionplans.models import ActionPlan
from council.models import (
    ActionItem,
    AgendaItem,
    Attendance,
    CouncilRule,
    Decision,
    EditorDraft,
    Meeting,
    ProgramYear,
    Remark,
    Seat,
)
from tests.browser.meeting_keys import Keyboard, enter_the_meeting, write_agenda
from tests.support import build

pytestmark = pytest.mark.release
MOST = 60
OFFICES = {
    "governorate": "استانداری خوزستان",
    "tvto": "اداره کل فنی و حرفه‌ای",
    "imt": "اداره کل صنعت، معدن و تجارت",
    "incubator": "مرکز رشد دانشگاه شهید چمران",
    "labour": "اداره کل تعاون، کار و رفاه اجتماعی",
}


@pytest.fixture
def stage(person_in):
    """A called meeting of eight seats on the day of the source, nine complete draft plans that weigh 100."""
    year = build.year(1403, state=ProgramYear.State.PLANNING)
    for weight in ["10", "15", "10", "12", "15", "10", "10", "10", "8"]:
        build.activity(build.plan(year=year, weight=Decimal(weight)))
    build.rule()
    build.seat("رئیس نمونه", Seat.Role.CHAIR)
    build.seat("معاون نمونه", Seat.Role.DEPUTY)
    for key, name in OFFICES.items():
        build.seat(f"نماینده {key}", Seat.Role.SUPPORT, institution=build.institution(key, name))
    build.seat("محمود نایل", Seat.Role.ACTOR)
    build.meeting(1, year=year, state="called", place="شرکت شهرک‌های صنعتی")
    return {role: person_in(role) for role in ["facilitator", "staff"]}


def open_board(visit, user, **options):
    browser = visit(**options)
    browser.sign_in(Client(), user)
    browser.page.goto(reverse("admin:council_meeting_board", args=[Meeting.objects.get().pk]))
    return browser


def test_a_real_meeting_takes_at_most_sixty_presses_beyond_its_text(visit, stage, axe, no_horizontal_scroll):
    page = open_board(visit, stage["facilitator"]).page

    keys = Keyboard(page)
    keys.press("Escape")
    write_agenda(keys)
    enter_the_meeting(page, keys)
    presses = keys.presses

    print(f"keyboard interactions beyond the text: {presses}")  # noqa: T201  (the figure that is promised)
    assert presses <= MOST
    assert "۴ بند از ۴ بند" in page.inner_text("#agenda header")
    assert (Remark.objects.count(), ActionItem.objects.count()) == (5, 4)
    assert list(Decision.objects.order_by("number").values_list("number", "state")) == [
        ("1403/01-01", "adopted"),
        ("1403/01-02", "adopted"),
    ]
    assert ActionPlan.objects.filter(approved_by__number="1403/01-02").count() == 9
    assert sorted(Attendance.objects.values_list("status", flat=True)) == ["apology", *["present"] * 7]
    assert ActionItem.objects.get(number=1).due_on == dt.date(2024, 7, 5)
    no_horizontal_scroll(page)
    assert axe(page) == []
    read_the_minutes(page)


def read_the_minutes(page):
    """Published, the public finds what was said and the nine plans that were approved."""
    for state in ("confirmed", "published"):
        page.locator(f".stages button[value=move-{state}]").click()
        page.wait_for_selector(".messagelist .success")
    page.goto(reverse("council:meeting_detail", args=["1403-01"]))
    text = page.locator("main").inner_text()
    assert ("تصویب نُه برنامه عمل" in text, "گردآوری فهرست خریدها" in text) == (True, True)
    page.goto(reverse("council:decision_detail", args=["1403-01-02"]))
    assert page.locator("#plans li").count() == 9


def test_the_editor_fits_a_phone_and_works_without_script(visit, stage, axe, no_horizontal_scroll):
    meeting = Meeting.objects.get()
    build.agenda_item(meeting, title="گزارش وضعیت خوشه")
    build.decision(meeting.agenda.get(), text="کارگروه بر پا شود.")

    page = open_board(visit, stage["facilitator"], width=360, height=740).page
    no_horizontal_scroll(page)
    assert axe(page) == []

    plain = open_board(visit, stage["facilitator"], width=360, height=740, script=False).page
    assert plain.locator("#attendance").is_visible()
    plain.locator("#c-text").fill("صمت: همکاری می‌کنیم")
    plain.locator("button[value=capture]").click()
    plain.wait_for_load_state()
    assert Remark.objects.get().institution.key == "imt"


def test_quick_entry_covers_nothing_and_a_step_opens_once_it_is_possible(visit, stage):
    Meeting.objects.update(state="held")
    build.agenda_item(Meeting.objects.get())
    page = open_board(visit, stage["facilitator"], height=600).page
    item, finalise = page.locator(".item").bounding_box(), page.locator("[value=move-confirmed]")

    assert page.locator("#composer").bounding_box()["y"] >= item["y"] + item["height"]
    assert finalise.is_disabled()
    page.click("#quorum a.btn")
    page.locator(".seats input[type=radio]").first.focus()
    for _seat in range(8):
        page.keyboard.press("1")
    page.keyboard.press("Escape")
    with page.expect_navigation():
        finalise.click()

    assert Meeting.objects.get().state == "confirmed"


def test_the_chairs_vote_is_asked_for_once_the_votes_are_equal(visit, stage, axe, no_horizontal_scroll):
    CouncilRule.objects.update(chair_casting_vote=True)
    meeting = Meeting.objects.get()
    Meeting.objects.update(state="held")
    for seat in Seat.objects.all():
        build.attendance(meeting, seat)
    decision = build.decision(build.agenda_item(meeting))
    name = f"dec-{decision.pk}"
    page = open_board(visit, stage["facilitator"], width=360).page
    chair = page.locator(f"#{name}-chair")

    page.fill(f"[name={name}-for]", "۴")
    assert not chair.is_visible()
    page.fill(f"[name={name}-against]", "4")
    chair.locator("[value=for]").check()
    no_horizontal_scroll(page)
    assert axe(page) == []
    page.click(f"button[value=adopt-{decision.pk}]")

    page.wait_for_selector(f"#{name} .decision")
    decision.refresh_from_db()
    assert (decision.state, decision.snapshot["chair_vote"]) == ("adopted", "for")


def test_voting_by_name_opens_the_names_and_one_press_says_that_all_others_were_for_it(visit, stage):
    meeting = Meeting.objects.get()
    Meeting.objects.update(state="held")
    decision = build.decision(build.agenda_item(meeting), by_consensus=False)
    for seat in Seat.objects.all():
        build.attendance(meeting, seat)
    page = open_board(visit, stage["facilitator"]).page

    page.locator(f"#dec-{decision.pk}-mode label", has=page.locator("[value=n]")).click()
    page.locator(f"#dec-{decision.pk} [data-names] label", has=page.locator("[value=against]")).first.click()
    page.get_by_role("button", name="ثبت رأی موافق برای بقیه").click()
    page.wait_for_url(f"**#dec-{decision.pk}")

    assert sorted(decision.votes.values_list("choice", flat=True)) == ["against", *["for"] * 7]


def test_the_quorum_is_counted_while_one_marks_who_is_there(visit, stage):
    page = open_board(visit, stage["facilitator"]).page
    quorum = page.locator("#quorum")

    assert "به حد نصاب نرسیده است" in quorum.inner_text()
    page.click("#quorum a.btn")
    page.locator(".seats input[type=radio]").first.focus()
    for _seat in range(6):
        page.keyboard.press("1")

    assert "به حد نصاب رسیده است ۶ نفر از ۸ عضو دارای حق رأی" in " ".join(quorum.inner_text().split())


def test_what_was_typed_is_offered_again_after_the_tab_was_closed(visit, stage):
    meeting = Meeting.objects.get()
    item = build.agenda_item(meeting, title="گزارش")
    browser = open_board(visit, stage["facilitator"])
    page = browser.page
    with page.expect_response(lambda response: response.url.endswith("/draft/")):
        page.locator(f"#item-{item.pk}-text").fill("نوشته ناتمام")
    page.close()

    again = browser.context.new_page()
    again.goto(reverse("admin:council_meeting_board", args=[meeting.pk]))
    again.locator("#restore").click()

    assert again.input_value(f"#item-{item.pk}-text") == "نوشته ناتمام"
    item.refresh_from_db()
    assert item.text == ""


def test_an_expired_sign_in_loses_nothing(visit, stage):
    meeting = Meeting.objects.get()
    item = build.agenda_item(meeting, title="گزارش")
    browser = open_board(visit, stage["facilitator"])
    page = browser.page
    browser.context.clear_cookies(name="sessionid")

    page.locator(f"#item-{item.pk}-text").fill("نوشته پیش از خروج")
    page.locator("#save").click()
    page.wait_for_selector("#id_login")
    browser.sign_in(Client(), stage["facilitator"])
    with page.expect_response(lambda response: response.url.endswith("/draft/")):
        page.goto(reverse("admin:council_meeting_board", args=[meeting.pk]))
    page.reload()
    page.locator("#restore").click()

    assert page.input_value(f"#item-{item.pk}-text") == "نوشته پیش از خروج"


def test_two_editors_at_one_box_see_both_texts(visit, stage):
    item = build.agenda_item(Meeting.objects.get(), title="گزارش")
    first = open_board(visit, stage["facilitator"]).page
    other = open_board(visit, stage["staff"])
    other.forgive("422")
    second = other.page
    box = f"#item-{item.pk}-text"
    for page, text in [(first, "نوشته یکی"), (second, "نوشته دیگری")]:
        page.locator(box).fill(text)
        page.locator("#save").click()
        page.wait_for_load_state()

    assert second.input_value(box) == "نوشته دیگری"
    assert "نوشته یکی" in second.locator(".conflict").inner_text()
    item.refresh_from_db()
    assert (item.text, EditorDraft.objects.filter(user=stage["facilitator"]).count()) == ("نوشته یکی", 0)


def test_one_item_is_open_and_what_was_typed_in_another_is_saved_too(visit, stage):
    first, second = (build.agenda_item(Meeting.objects.get()) for _item in range(2))
    proposal, page = build.decision(second), open_board(visit, stage["facilitator"]).page
    board = page.url

    page.fill(f"#item-{first.pk}-text", "One")
    page.click(f"#agenda [href='#item-{second.pk}']")
    page.fill(f"#item-{second.pk}-text", "Two")
    with page.expect_navigation():
        page.click("#save")

    assert list(AgendaItem.objects.order_by("order").values_list("text", flat=True)) == ["One", "Two"]
    assert page.locator(".pane:visible").get_attribute("id") == f"item-{second.pk}"
    page.goto(f"{board}#dec-{proposal.pk}")
    assert page.locator(".pane:visible").get_attribute("id") == f"item-{second.pk}"
