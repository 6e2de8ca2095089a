"""The desk's first page: the next meeting with one button, the running years, what waits; and one box for all lists."""

import datetime as dt
import re

import pytest
from django.template.loader import render_to_string
from django.urls import reverse

from accounts import waiting
from accounts.waiting import Kind, WaitingItem
from council import services
from persian.jalali import today
from tests import build
from tests.members import build_firms

pytestmark = pytest.mark.django_db
ROW = re.compile(r'<span class="asks__n">(.*?)</span>\s*<div>\s*<h3><a href="(.*?)">(.*?)</a>')


def first_page(client, user):
    client.force_login(user)
    return client.get(reverse("admin:index"))


def card(client, user):
    """First words, rest, button and where it leads."""
    [found] = first_page(client, user).context["meetings"]
    return found.first, found.more, found.button, found.url


def test_queues_stand_by_why_they_matter_and_an_empty_one_does_not_show(client, facilitator, monkeypatch):
    items = [
        WaitingItem(7, "ideas to screen", "/admin/ideas/", "the oldest: a shop", kind=Kind.PERSON),
        WaitingItem(2, "late duties", "/admin/late/", kind=Kind.LATE),
        WaitingItem(0, "late activities", "/admin/none/", kind=Kind.LATE),
        WaitingItem(3, "findings to close", "/admin/findings/"),
        WaitingItem(1, "next meeting", "/admin/meeting/", kind=Kind.MEETING),
    ]
    monkeypatch.setattr(waiting, "_providers", [(1, lambda user: items)])

    page = first_page(client, facilitator)

    assert ROW.findall(page.text) == [
        ("۷", "/admin/ideas/", "ideas to screen"),
        ("۲", "/admin/late/", "late duties"),
    ]
    assert "the oldest: a shop" in page.text
    assert [item.title for item in page.context["rest"]] == ["findings to close"]
    assert "late activities" not in page.text
    assert "next meeting" not in page.text


def test_who_has_nothing_to_do_reads_so(client, council_member, monkeypatch):
    monkeypatch.setattr(waiting, "_providers", [])

    assert "چیزی در انتظار شما نیست." in first_page(client, council_member).text


def test_the_card_follows_a_meeting_from_its_preparation_to_its_minutes(client, facilitator, council_member):
    assert card(client, facilitator) == ("در تقویم نیست.", "", "آماده کردن نشست", reverse("admin:council_meeting_add"))

    build.rule()
    seat = build.seat(email="member@example.org")
    day = today() + dt.timedelta(days=1)
    meeting = build.meeting(state="draft", held_on=day, starts_at=dt.time(10), place="")
    build.agenda_item(meeting, kind="report")
    board = reverse("admin:council_meeting_board", args=[meeting.pk])
    assert card(client, facilitator) == ("مکان نشست تعیین نشده است.", "۱ بند در دستور", "ادامه آماده‌سازی", board)
    assert card(client, council_member) == ("", "۱ بند در دستور", "میز من در شورا", reverse("council:desk"))

    meeting.place = "استانداری"
    meeting.save()
    services.move_meeting(meeting=meeting, state="called", by=facilitator)
    assert card(client, facilitator)[:2] == ("همه چیز آماده است.", "۱ بند در دستور · ۰ از ۱ نفر پاسخ داده‌اند")

    seat.invitations.update(answer="coming", meeting=meeting)
    type(meeting).objects.update(held_on=today())
    assert card(client, facilitator) == (
        "۱ نفر گفته‌اند که می‌آیند؛ حد نصاب ۱ نفر است.",
        "۱ بند در دستور · ۱ از ۱ نفر پاسخ داده‌اند",
        "آغاز نشست",
        board,
    )

    type(meeting).objects.update(state="held")
    assert card(client, facilitator)[2:] == ("خواندن و تأیید", board)
    type(meeting).objects.update(state="confirmed")
    assert card(client, facilitator)[2:] == ("خواندن و انتشار", board)


def test_minutes_that_wait_hide_no_meeting_to_come(client, facilitator):
    build.rule()
    build.meeting(1, state="held")
    coming = build.meeting(2, state="called", held_on=today() + dt.timedelta(days=9))

    def buttons():
        cards = first_page(client, facilitator).context["meetings"]
        return [(card.button, card.is_next_step) for card in cards]

    assert buttons() == [("خواندن و تأیید", True), ("ادامه آماده‌سازی", False)]
    type(coming).objects.filter(pk=coming.pk).update(held_on=today())
    assert buttons() == [("آغاز نشست", True), ("خواندن و تأیید", False)]


def test_each_running_year_has_a_line_that_leads_to_ones_own_desk(client, facilitator, supervisor):
    plan = build.plan()
    build.activity(plan)
    build.approve(plan)

    [line] = first_page(client, facilitator).context["years"]
    assert (line.year, line.url) == (1403, f"{reverse('admin:actionplans_progress_desk')}?year=1403")
    [line] = first_page(client, supervisor).context["years"]
    assert line.url == f"{reverse('admin:actionplans_verify_desk')}?year=1403"


def test_every_page_of_the_desk_begins_with_the_links_of_every_day(client, facilitator, supervisor):
    client.force_login(facilitator)
    links = client.get(reverse("admin:council_decision_changelist")).context["daily_links"]
    assert [link.title for link in links] == ["امروز", "ثبت پیشرفت", "نشست‌ها", "بنگاه‌ها", "دوره‌ها", "ایده‌ها"]

    client.force_login(supervisor)
    page = client.get(reverse("admin:actionplans_visit_record"))
    assert [link.title for link in page.context["daily_links"] if link.is_here] == ["ثبت بازدید"]


def find(client, asked):
    return client.get(reverse("admin:find"), {"q": asked})


def test_the_name_of_a_list_opens_it_in_any_spelling(client, facilitator):
    client.force_login(facilitator)

    for asked in ("مصوبه‌ها", "مصوبه ها", " مصوبه‌ها "):
        assert find(client, asked).url == reverse("admin:council_decision_changelist")


def test_a_word_finds_rows_of_all_lists_that_one_may_read(client, facilitator, supervisor):
    firm = build_firms.firm(name="کاروان داده")
    build.plan(title="کاروان مهارت")
    client.force_login(facilitator)

    found = {part.title: part.rows for part in find(client, "كاروان").context["found"]}
    assert found["بنگاه‌ها"][0].url == reverse("admin:members_firm_change", args=[firm.pk])
    assert [row.title for row in found["برنامه‌های عمل"]] == ["۱. کاروان مهارت"]

    client.force_login(supervisor)
    assert [part.title for part in find(client, "کاروان").context["found"]] == ["برنامه‌های عمل"]


def test_a_person_is_found_by_the_number_as_it_is_dialled(client, administrator):
    person = build.user("مریم", email="m@example.org", mobile="+989161234567")
    client.force_login(administrator)

    for asked in ("09161234567", "۰۹۱۶ ۱۲۳ ۴۵۶۷", "۹۱۶۱۲۳۴۵۶۷"):
        [rows] = [part.rows for part in find(client, asked).context["found"] if part.title == "کاربران"]
        assert [row.title for row in rows] == [str(person)]


def test_what_cannot_be_found_says_what_to_do(client, facilitator):
    client.force_login(facilitator)

    assert "دو حرف یا بیشتر بنویسید." in find(client, "ک").text
    assert "املای دیگری را بیازمایید" in find(client, "چیزی که نیست").text
    assert find(client, "a" * 100_000).status_code == find(client, "%00\0_").status_code == 200


def test_a_member_of_the_council_lands_on_the_members_desk(council_member, facilitator, supervisor):
    build.seat("زهرا", user=council_member)
    assert waiting.landing_for(council_member) == reverse("council:desk")
    assert waiting.landing_for(facilitator) == waiting.landing_for(supervisor) == reverse("admin:index")


def test_the_box_of_all_lists_holds_nothing_of_the_page_under_it():
    """Several pages call something of theirs «asked»."""
    assert 'value=""' in render_to_string("admin/daily.html", {"asked": ["Sara has scored"]})
    assert 'value="Karun"' in render_to_string("admin/daily.html", {"looked_for": "Karun"})
