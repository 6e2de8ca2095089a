"""The desk of the council: meetings, agenda, attendance, seats, rules; what may be written, by whom, until when."""

import datetime as dt

import pytest
from django.urls import reverse
from pytest_django.asserts import assertRedirects

from council.admin import DecisionAdmin
from council.models import (
    Attendance,
    CouncilRule,
    Decision,
    Institution,
    Meeting,
    ProgramYear,
    Remark,
    Seat,
)
from council.services import adopt_decision
from tests.council.build_council import council, held_meeting, proposal, ready
from tests.council.editing import send, stands
from tests.persian import hostile
from tests.persian.hostile import ONE_OF_EACH
from tests.support import build
from tests.support.page_forms import form_with

pytestmark = pytest.mark.django_db


def change_url(row):
    return reverse(f"admin:{row._meta.app_label}_{row._meta.model_name}_change", args=[row.pk])


def meeting_data(meeting, guests=(), **fields):
    """What a browser sends for a meeting; guests are dictionaries of one row's boxes, saved ones with their ``id``."""
    saved = sum("id" in row for row in guests)
    data = {
        "number": meeting.number,
        "held_on": "۱۴۰۳/۰۲/۲۶",
        "call": meeting.call,
        "place": meeting.place,
        "row_version": meeting.row_version,
        "attendances-TOTAL_FORMS": len(guests),
        "attendances-INITIAL_FORMS": saved,
    }
    for index, row in enumerate(guests):
        data |= {f"attendances-{index}-{name}": value for name, value in row.items()}
    return data | fields


def errors_of(response):
    found = dict(response.context["adminform"].form.errors)
    for inline in response.context["inline_admin_formsets"]:
        for form in inline.formset.forms:
            found |= form.errors
    return sorted(found)


def add(desk, **fields):
    data = {"held_on": "۱۴۰۳/۰۲/۲۶", "call": 1, "number": ""} | fields
    return desk.post(reverse("admin:council_meeting_add"), data)


def test_a_new_meeting_stands_in_the_year_of_its_day_with_the_next_number_and_opens_in_the_editor(desk):
    build.year(1404)
    build.meeting(4)

    response = add(desk, place="سالن شهرک", starts_at="۹:۳۰")

    meeting = Meeting.objects.latest("pk")
    assertRedirects(response, reverse("admin:council_meeting_board", args=[meeting.pk]))
    assert (meeting.key, meeting.held_on, meeting.starts_at, meeting.state) == (
        "1403-05", dt.date(2024, 5, 15), dt.time(9, 30), "draft",
    )  # fmt: skip


def test_a_number_of_ones_own_is_kept_and_one_that_is_taken_or_a_day_of_no_year_is_refused(desk):
    build.year()

    assert add(desk, number="۷").status_code == 302
    assert errors_of(add(desk, number="۷")) == ["number"]
    assert errors_of(add(desk, held_on="۱۳۹۰/۰۱/۰۱")) == ["held_on"]
    assert [meeting.key for meeting in Meeting.objects.all()] == ["1403-07"]


def test_a_draft_that_moves_into_another_year_is_counted_there_and_a_called_meeting_does_not_move(desk):
    build.meeting(2, year=build.year(1404), held_on=dt.date(2025, 5, 1))
    draft, called = build.meeting(1, state="draft"), build.meeting(2, state="called")

    assert desk.post(change_url(draft), meeting_data(draft, held_on="۱۴۰۴/۰۲/۰۱")).status_code == 302
    assert errors_of(desk.post(change_url(called), meeting_data(called, held_on="۱۴۰۴/۰۲/۰۱"))) == ["held_on"]
    assert desk.post(change_url(called), meeting_data(called, number="", place="تالار")).status_code == 302

    draft.refresh_from_db()
    called.refresh_from_db()
    assert (draft.key, called.key, called.place) == ("1404-03", "1403-02", "تالار")


def test_the_plain_form_names_the_institution_of_a_guest_and_leaves_all_else_to_the_editor(desk):
    meeting, place = build.meeting(state="draft"), build.institution()
    build.attendance(meeting, build.seat())

    page = desk.get(change_url(meeting))
    guest = {"person": "مهمان", "described_as": "کارشناس", "institution": place.pk}
    saved = desk.post(change_url(meeting), meeting_data(meeting, [guest]))
    nobody = desk.post(change_url(meeting), meeting_data(Meeting.objects.get(), [{"institution": place.pk}]))

    assert [len(rows.formset.forms) for rows in page.context["inline_admin_formsets"]] == [0]
    assert (saved.status_code, errors_of(nobody)) == (302, ["person"])
    found = meeting.attendances.filter(seat=None).values_list("person", "described_as", "institution", "status")
    assert list(found) == [("مهمان", "کارشناس", place.pk, "present")]


def test_a_wrong_box_is_an_error_at_the_box(desk, case):
    meeting = build.meeting(state="draft")
    wrong = [
        ("number", "۰"), ("number", "100"), ("held_on", "1403/13/01"), ("held_on", "1404/12/30"),
        ("starts_at", "25:00"), ("call", "3"),
    ]  # fmt: skip

    for box, value in wrong:
        with case(box=box, value=value):
            response = desk.post(change_url(meeting), meeting_data(meeting, **{box: value}))

            assert (response.status_code, errors_of(response)) == (200, [box])


def test_no_input_is_a_fault(desk, case):
    """Each text in all boxes at once, then once more without those that were refused."""
    meeting = build.meeting(state="draft", place="سالن")
    boxes = ["place", "number", "held_on", "starts_at"]

    for value in ONE_OF_EACH:
        with case(value=value[:30]):
            data = meeting_data(meeting, **dict.fromkeys(boxes, value))
            refused = hostile.post(desk, change_url(meeting), **data)
            left = {box: value for box in boxes if box not in errors_of(refused)}
            assert hostile.post(desk, change_url(meeting), **meeting_data(meeting, **left)).status_code == 302
        with case(row_version=value[:30]):
            data = meeting_data(meeting, row_version=value)
            assert hostile.post(desk, change_url(meeting), **data).status_code in {200, 302}


def test_no_search_is_a_fault(desk, case):
    """All lists have one reader of what is looked for, so each is asked for one text that holds everything."""
    models = ["meeting", "decision", "seat", "institution", "agendaitem", "statement"]
    asked = [("meeting", value) for value in ONE_OF_EACH] + [(model, "'²%_\\\0" * 20) for model in models]

    for model, value in asked:
        with case(model=model, value=value[:30]):
            typed = value.encode("utf-8", "surrogatepass")
            response = desk.get(reverse(f"admin:council_{model}_changelist"), {"q": typed})

            assert response.status_code == 200


def test_a_search_with_arabic_letters_finds_the_persian_name(desk):
    found = build.institution(name="شرکت شهرک‌های صنعتی")
    build.institution(name="استانداری")

    page = desk.get(reverse("admin:council_institution_changelist"), {"q": "شهرك‌هاي"})

    assert list(page.context["cl"].queryset) == [found]


def test_guests_are_no_duplicates_for_having_no_seat(desk):
    meeting = build.meeting(state="draft", place="سالن")
    Attendance.objects.create(meeting=meeting, person="نام نخست")
    opened = form_with(desk.get(change_url(meeting)), "place")

    desk.post(change_url(meeting), opened | {"attendances-TOTAL_FORMS": "2", "attendances-1-person": "نام دوم"})

    assert meeting.attendances.count() == 2


def test_a_second_saver_sees_both_values_also_of_the_rows_below(desk):
    meeting = build.meeting(state="draft", place="سالن")
    guest = Attendance.objects.create(meeting=meeting, person="نام نخست")
    opened = form_with(desk.get(change_url(meeting)), "place")
    first = opened | {"attendances-0-person": "نام دوم"}
    second = opened | {"attendances-0-person": "نام سوم", "place": "تالار"}

    assert desk.post(change_url(meeting), first).status_code == 302
    response = desk.post(change_url(meeting), second)

    assert response.status_code == 200
    assert response.context["adminform"].form.conflicts == [("نام سوم: شخص", "نام دوم", "نام سوم")]
    guest.refresh_from_db()
    assert guest.person == "نام دوم"

    again = form_with(response, "place")
    assert desk.post(change_url(meeting), again).status_code == 302
    guest.refresh_from_db()
    assert guest.person == "نام سوم"


@pytest.mark.parametrize("state", ["confirmed", "published", "cancelled"])
def test_a_closed_meeting_can_only_be_read_and_says_so(desk, state):
    meeting = build.meeting(state=state, place="سالن")

    response = desk.post(change_url(meeting), meeting_data(meeting, place="تالار"), follow=True)

    assert [message.level_tag for message in response.context["messages"]] == ["error"]
    assert "row_version" not in response.text
    meeting.refresh_from_db()
    assert meeting.place == "سالن"


def test_what_numbers_and_snapshots_rest_on_is_read_only_after_an_adoption(desk, facilitator):

    decision = ready()
    adopt_decision(decision=decision, by=facilitator)
    meeting = Meeting.objects.get()

    response = desk.post(change_url(meeting), meeting_data(meeting, number=9, held_on="۱۴۰۳/۰۱/۰۱", place="تالار"))

    meeting.refresh_from_db()
    assert response.status_code == 302
    assert (meeting.number, meeting.held_on, meeting.place) == (1, build.APPROVAL_DAY, "تالار")


def test_only_a_draft_meeting_can_be_deleted(desk):
    draft, held = build.meeting(state="draft"), build.meeting()

    assert desk.post(reverse("admin:council_meeting_delete", args=[draft.pk]), {"post": "yes"}).status_code == 302
    assert desk.post(reverse("admin:council_meeting_delete", args=[held.pk]), {"post": "yes"}).status_code == 403
    assert list(Meeting.objects.all()) == [held]


def test_an_institution_without_a_seat_gets_its_remark_once(desk):
    item, bank = build.agenda_item(), build.institution(name="بانک ملی", name_en="Melli Bank")

    for line in ("بانك ملي: Agreed", "Melli Bank: Agreed", "melli bank: From May"):
        page = send(desk, item.meeting, **{f"item-{item.pk}-said": line})

    assert list(Remark.objects.values_list("agenda_item", "institution")) == [(item.pk, bank.pk)]
    assert stands(page)[f"rem-{item.pk}-{bank.pk}"] == "Agreed\nFrom May"


def test_the_rule_under_which_something_was_adopted_stays(client, staff):

    client.force_login(staff)
    adopt_decision(decision=ready(), by=staff)
    used = CouncilRule.objects.get()
    other = build.rule(valid_from=dt.date(2030, 1, 1))

    assert client.post(change_url(used), {}).status_code == 403
    assert client.post(change_url(other), {}).status_code == 200


def test_a_second_open_chair_is_refused_in_words(client, staff):
    client.force_login(staff)
    build.seat(role=Seat.Role.CHAIR)
    data = {"person": "رئیس دوم", "role": "chair", "valid_from": "۱۴۰۳/۰۱/۰۱", "is_voting": "on"}

    response = client.post(reverse("admin:council_seat_add"), data)

    assert response.status_code == 200
    assert Seat.objects.count() == 1


def test_staff_add_a_year_with_its_bounds_and_cannot_turn_its_state(client, staff):
    build.cluster()
    client.force_login(staff)

    response = client.post(
        reverse("admin:council_programyear_add"), {"year": "۱۴۰۲", "ordinal": "۲", "state": "running"}
    )

    year = ProgramYear.objects.get()
    assert response.status_code == 302
    assert (year.year, year.start, year.end, year.state) == (
        1402,
        dt.date(2023, 3, 21),
        dt.date(2024, 3, 19),
        "planning",
    )


def test_a_year_that_is_none_is_refused(client, staff, case):
    build.cluster()
    client.force_login(staff)

    for value in ["1200", "abc", "۱۴۰۲٫۵"]:
        with case(year=value):
            response = client.post(reverse("admin:council_programyear_add"), {"year": value, "ordinal": "1"})

            assert errors_of(response) == ["year"]


def test_the_key_of_an_institution_and_its_website_are_kept_safe(desk):
    data = {"key": "tvto", "name": "فنی و حرفه‌ای", "kind": "other", "website": "javascript:alert(1)"}

    assert errors_of(desk.post(reverse("admin:council_institution_add"), data)) == ["website"]
    assert desk.post(reverse("admin:council_institution_add"), data | {"website": "tvto.ir"}).status_code == 302
    made = Institution.objects.get()
    key = made.key
    assert made.website == "https://tvto.ir"
    desk.post(change_url(made), data | {"key": "other", "website": ""})
    made.refresh_from_db()
    assert (made.key, made.website) == (key, "")


@pytest.mark.parametrize("model", ["source", "statement"])
def test_sources_are_only_read(client, staff, model):
    client.force_login(staff)

    assert client.get(reverse(f"admin:council_{model}_changelist")).status_code == 200
    assert client.get(reverse(f"admin:council_{model}_add")).status_code == 403


@pytest.mark.parametrize(
    ("role", "may_change"),
    [
        ("council_member", False),
        ("supervisor", False),
        ("facilitator", True),
        ("staff", True),
        ("administrator", False),
    ],
)
def test_who_may_write_a_meeting(client, cast, role, may_change):
    client.force_login(cast[role])
    meeting = build.meeting(state="draft", place="سالن")

    response = client.post(change_url(meeting), meeting_data(meeting, place="تالار"))

    meeting.refresh_from_db()
    assert (response.status_code, meeting.place) == ((302, "تالار") if may_change else (403, "سالن"))


def test_a_proposal_is_written_at_an_open_meeting_only(desk):
    open_item = build.agenda_item(build.meeting())
    closed = build.agenda_item(build.meeting(state="confirmed"))

    for item in (closed, open_item):
        send(desk, item.meeting, "capture", c__text="decision: متن", c__item=item.pk)

    assert not closed.decisions.exists()
    made = open_item.decisions.get()
    assert (made.text, made.state, made.number) == ("متن", "proposed", None)


def test_a_proposal_is_deleted_while_it_is_open(desk):
    decision = proposal(held_meeting(council(1)))

    assert desk.post(reverse("admin:council_decision_delete", args=[decision.pk]), {"post": "yes"}).status_code == 302
    adopted = build.adopted_decision()
    assert desk.post(reverse("admin:council_decision_delete", args=[adopted.pk]), {"post": "yes"}).status_code == 403


def test_the_question_whether_to_delete_is_not_asked_of_what_was_adopted(desk):
    assert desk.get(reverse("admin:council_decision_delete", args=[build.adopted_decision().pk])).status_code == 403


def test_what_was_adopted_after_the_question_is_not_deleted(desk, monkeypatch):
    """As if the adoption came between the check of the permission and the deletion."""
    decision = build.adopted_decision()
    monkeypatch.setattr(DecisionAdmin, "has_delete_permission", lambda *args: True)

    response = desk.post(reverse("admin:council_decision_delete", args=[decision.pk]), {"post": "yes"})

    assert (response.status_code, Decision.objects.count()) == (403, 1)
