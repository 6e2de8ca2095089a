"""Recording visits, gatherings and joint actions through the admin."""

import datetime as dt

import pytest

from accounts.registries.personal_data import pseudonymise_user
from filing.models import StateChange
from members.models import Firm, JointAction
from members.services.erasure import erase_record
from members.services.merging import merge_firms
from notices.models import Notice
from ops.loading.loading import remove_sample
from persian.jalali import today
from reach.domain.counts import firms_reached
from reach.models import Visit
from tests.members import build_firms
from tests.notices import build_notices
from tests.reach import build_reach
from tests.reach.build_reach import ago
from tests.simulation.browser import Browser
from tests.simulation.people.erasure import all_rows
from tests.support import build

VISITS = "/en/admin/reach/visit/"


def page_of(firm):
    return f"/en/admin/members/firm/{firm.pk}/change/"


def visit_form(office, firm):
    [link] = office.open(page_of(firm)).tree.xpath("//a[contains(., 'Record a visit')]/@href")
    return office.open(link).form("note")


def test_a_note_is_all_that_must_be_typed_and_a_double_click_records_it_once(office, firm):
    page = visit_form(office, firm).submit({"note": "Needs <b>two</b> interns"}, twice=True).accepted()
    visit = Visit.objects.get()
    assert (visit.firm, visit.visited_on, visit.visited_by) == (firm, today(), office.user)
    assert page.url == page_of(firm)
    assert "Needs <b>two</b> interns" in page.text
    again = visit_form(office, firm).submit({"note": "Needs <b>two</b> interns"})
    assert "already recorded" in " ".join(again.errors)
    assert Visit.objects.count() == 1


def test_bad_input_is_explained_and_the_note_is_not_lost(office, firm, plan, case):
    form = visit_form(office, firm)
    for values, error in [
        ({"visited_on": "2025-01-21"}, "cannot be in the future"),
        ({"visited_on": "yesterday"}, "date"),
        ({"follow_up": "Call back"}, "Enter the date by which"),
        ({"follow_up_on": "2025-01-19"}, "cannot be before the visit"),
        ({"visited_on": "2024-01-20"}, "This plan belongs to 1403"),
    ]:
        with case(values=values):
            page = form.submit({"note": "A long note", "plan": plan.pk} | values)
            assert error in " ".join(page.errors)
            assert "A long note" in page.source
            assert not Visit.objects.exists()


def test_a_visit_is_corrected_and_deleted_and_the_count_follows(office, firm, plan):
    visit, other = build_reach.visit(firm, by=office.user), build_firms.firm()
    form = office.open(f"{VISITS}{visit.pk}/change/").form("note")
    form.submit({"firm": other.pk, "plan": plan.pk}).accepted()
    form.submit({"note": "From an older page"}).accepted()
    reach = firms_reached(today(), today())
    assert (reach.firm_ids, reach.by_plan) == ({other.pk}, {plan.pk: 1})
    assert "Someone else saved this" in form.submit({"note": "Another note"}).text
    office.open(f"{VISITS}{visit.pk}/delete/").form("post").submit().accepted()
    assert firms_reached(today(), today()).total == 0
    logged = StateChange.objects.filter(model="reach.visit").order_by("pk")
    assert [entry.new for entry in logged] == ["corrected", "corrected", "deleted"]


def test_a_follow_up_comes_due_on_the_dashboard_and_is_done_once(office, firm, clock):
    visit_form(office, firm).submit({"note": "x", "follow_up": "Call back", "follow_up_on": "2025-01-22"}).accepted()
    due = f"{VISITS}?follow_up=due"
    assert due not in office.open("/en/admin/").links
    clock.shift(dt.timedelta(days=2))
    assert due in office.open("/en/admin/").links
    assert "Karun" in office.open(due).text
    first, second = (office.open(page_of(firm)).form(action="/done/") for _tab in range(2))
    assert "Follow-up done on" in first.submit().accepted().text
    clock.shift(dt.timedelta(hours=20))
    second.submit()
    assert Visit.objects.get().followed_up_on == dt.date(2025, 1, 22)
    assert due not in office.open("/en/admin/").links


def test_a_form_that_was_open_during_a_merge_records_the_visit_for_the_retained_record(office, firm, staff):
    duplicate = build_firms.firm()
    build_reach.visit(duplicate, 3)
    form = visit_form(office, duplicate)
    merge_firms(keep=firm, duplicate=duplicate, by=staff)
    form.submit({"note": "Late"}).accepted()
    assert [visit.firm for visit in Visit.objects.all()] == [firm, firm]


def test_only_clerk_visits_own_firm(office, firm, facilitator):
    build_firms.representative(firm, facilitator)
    build_reach.visit(firm, note="By a predecessor")
    visit_form(office, firm).submit({"note": "Mine"}).accepted()
    assert [visit.note for visit in Visit.objects.visible_to(facilitator)] == ["Mine"]


@pytest.mark.usefixtures("staff")
def test_staff_do_not_read_or_write_notes_on_their_own_firm(office, firm, supervisor):
    visit, form = build_reach.visit(firm, note="Frank words"), visit_form(office, firm)
    build_firms.representative(firm, office.user)
    for url in (page_of(firm), f"{page_of(firm)}?export=timeline", VISITS, f"{VISITS}{visit.pk}/change/"):
        assert "Frank words" not in office.get(url).source
    assert "You represent this firm" in " ".join(form.submit({"note": "Praise"}).errors)
    assert Browser(supervisor, lambda: None).get(VISITS).status == 403


def test_erasing_a_producer_leaves_the_count_but_no_word_of_the_visit(office):
    build_firms.allow_producers()
    producer = build_firms.producer("Zahra Weaver")
    values = {"note": "Zqillness at home", "follow_up": "Zqcall", "follow_up_on": "2025-02-01"}
    form = visit_form(office, producer)
    form.submit(values).accepted()
    erase_record(producer)
    typed = ("Zqillness", "Zqcall", "Zahra")
    rows = all_rows()
    assert rows
    assert [key for key, text in rows.items() if any(word in text for word in typed)] == []
    assert firms_reached(today(), today()).total == 1
    assert "Record a visit" not in office.open(page_of(producer)).text
    assert form.submit(values | {"note": "Another"}).errors


def test_erasing_a_representative_takes_only_their_name_out_of_their_firms_notes(firm, administrator):
    person = build_firms.representative(firm, build.user("Ali Karim", email="ali@example.org")).user
    own = build_reach.visit(firm, note="Met Ali Karim (ali@example.org) and Ali Karimi.")
    other = build_reach.visit(build_firms.firm(), note="Met Ali Karim.")
    pseudonymise_user(user=person, by=administrator)
    notes = dict(Visit.objects.values_list("pk", "note"))
    assert notes == {own.pk: "Met […] ([…]) and Ali Karimi.", other.pk: "Met Ali Karim."}


def test_removing_the_sample_removes_its_visits_and_joint_actions(office, firm):
    samples = [build_firms.firm(is_sample=True) for _ in range(2)]
    for one in (firm, samples[0]):
        visit_form(office, one).submit({"note": "x"}).accepted()
    for title, firms in (("Sample", samples), ("Real", [firm, samples[0]])):
        form = office.open("/en/admin/members/jointaction/add/").form("title")
        form.submit({"title": title, "firms": [one.pk for one in firms]}).accepted()
    remove_sample()
    assert [visit.firm for visit in Visit.objects.all()] == list(Firm.objects.all()) == [firm]
    assert [action.title for action in JointAction.objects.all()] == ["Real"]


def test_a_joint_action_names_its_firms_plan_and_amount(office, firm, plan):
    other = build_firms.firm()
    values = {"title": "Shared stand", "plan": plan.pk, "amount": "۲٬۰۰۰٬۰۰۰", "firms": [firm.pk, other.pk]}
    form = office.open("/en/admin/members/jointaction/add/").form("title")
    assert "Firms (optional)" not in form.page.text
    for few in ([], [firm.pk]):
        assert "at least two firms" in " ".join(form.submit(values | {"firms": few}).errors)
    assert "in the future" in " ".join(form.submit(values | {"done_on": "2025-01-21"}).errors)
    form.submit(values, twice=True).accepted()
    assert JointAction.objects.get().amount == 2_000_000
    assert firms_reached(today(), today()).by_plan == {plan.pk: 2}

    assert plan.title in office.open("/en/admin/members/jointaction/").text
    change = f"/en/admin/members/jointaction/{JointAction.objects.get().pk}/change/"
    office.open(change).form("title").submit({"title": "Stand"}).accepted()
    assert firms_reached(today(), today()).by_plan == {plan.pk: 2}
    office.open(change).form("title").submit({"plan": ""}).accepted()
    assert firms_reached(today(), today()).by_plan == {}


def test_a_gathering_gets_its_plan_and_firms_that_did_not_reply_afterwards(office, firm, plan):
    counted = build_firms.firm()
    notice = build_reach.gathering([counted], came=4)
    url = f"{VISITS}gatherings/{notice.pk}/"
    assert url in office.open(f"{VISITS}gatherings/").links
    first, second = (office.open(url).form("plan") for _tab in range(2))
    first.submit({"plan": plan.pk}).accepted()
    second.submit({"firms": [firm.pk, counted.pk]}, twice=True).accepted()
    assert dict(notice.replies.values_list("firm", "came")) == {firm.pk: 1, counted.pk: 4}
    assert firms_reached(ago(1), today()).by_plan == {plan.pk: 2}


def test_no_attendance_is_added_to_a_gathering_that_was_cancelled_meanwhile(office, firm):
    notice = build_notices.notice(day=0)
    form = office.open(f"{VISITS}gatherings/{notice.pk}/").form("firms")
    Notice.objects.update(state="cancelled", why="Rain")
    assert "has taken place" in form.submit({"firms": [firm.pk]}).text
    assert not notice.replies.exists()


def test_an_invitation_names_its_plan(office, plan):
    values = {"title": "Fair", "text": "Come", "held_on": "2025-02-01", "starts_at": "10:00", "place": "Hall"}
    form = office.open(next(link for link in office.open(f"{VISITS}gatherings/").links if link.endswith("/new/")))
    preview = form.form("title").submit(values | {"plan": plan.pk})
    preview.form("title").submit({"send": "1"}).accepted()
    assert Notice.objects.get().plan == plan


def test_a_firm_that_left_is_marked_among_the_visits_to_follow_up(office, firm):
    build_reach.visit(firm, 5, follow_up_on=ago(1))
    Firm.objects.filter(pk=firm.pk).update(state="left")

    assert f"{firm} left the cluster" in office.open(VISITS, {"follow_up": "due"}).text
