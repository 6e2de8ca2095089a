"""A seat that the past relies on keeps everything but its spelling, and so does the programme's first year."""

import datetime as dt

import pytest
from django.utils import timezone

from council import services
from council.domain.seat_locks import find_locked
from council.importing.seats import UndoSeats
from council.models import BallotPaper, Cluster, ProgramYear, Seat, SeatElection
from filing.models import ImportBatch
from persian.jalali import today
from persian.names import is_same_name
from tests.council import voting_by_mail
from tests.council.build_council import proposal
from tests.council.build_proposals import publish
from tests.support import build
from tests.support.close_vote import DECISION, MINUTES, adopt_plans, find_seat, hold_meeting, report_progress, seat_url
from tests.support.ending import profile_url
from tests.support.forms import submit_form
from tests.support.public_pages import read_public
from tests.support.succession import answer

pytestmark = pytest.mark.usefixtures("english", "cluster")
DAY = dt.timedelta(days=1)
HELD = build.APPROVAL_DAY
PLAN = "/progress/1403/plans/1/history/"
SUCCESSOR = {"person": "Nasrin Sadeghi"}


@pytest.fixture
def meeting(db):
    return hold_meeting()


@pytest.fixture
def decision(meeting, staff):
    return adopt_plans(meeting, staff)


def assert_refused(client, seat, values):
    page = submit_form(client, seat_url(seat), values)
    assert not page.was_redirected
    if no := page.tree.xpath("//input[@name='same_holder'][starts-with(@value, 'no')]/@value"):
        page = page.form("same_holder").submit({"same_holder": no[0]})
        assert "add a new one" in page.text
    else:
        assert set(values) <= set(page.response.context["adminform"].form.errors)
    return page


def test_locked_fields_change_no_page(case, staff_client, meeting, decision):
    Seat.objects.update(institution=build.institution(), firm_name="Karun Data")
    publish(meeting)
    before = read_public(MINUTES, DECISION, "/council/")
    edits = [
        SUCCESSOR,
        {"role": "observer"},
        {"is_voting": None},
        {"institution": build.institution(name="Other").pk},
        {"institution": ""},
        {"firm_name": "Arvand Net"},
        {"firm_name": ""},
        {"alternate_for": find_seat("Reza").pk},
    ]
    for values in edits:
        with case(**values):
            page = assert_refused(staff_client, find_seat("Sara"), values)
            assert '<a href="/en/admin/council/seat/add/">add a new one</a>' in page.source
            assert read_public(MINUTES, DECISION, "/council/") == before


def test_editable_fields_change_no_past_page(staff_client, meeting, decision, council_member):
    publish(meeting)
    before = read_public(MINUTES, DECISION)
    values = {
        "person": "Dr Sara Ahmady",
        "person_en": "Sara Ahmady",
        "institution": build.institution().pk,
        "email": "sara@example.org",
        "mobile": "09161234567",
        "user": council_member.pk,
        "decree_number": "12",
        "decree_on": HELD,
        "valid_from": HELD,
        "valid_to": HELD,
        "is_abolished": "on",
    }

    answer(submit_form(staff_client, seat_url(find_seat("Sara")), values), "yes").accepted()

    assert find_seat("Sara").person == "Dr Sara Ahmady"
    assert read_public(MINUTES, DECISION) == before


def test_refused_date_names_the_nearest_day(staff_client, decision):
    seat = find_seat("Sara")
    build.attendance(build.meeting(held_on=HELD + 5 * DAY, state="confirmed"), seat)

    assert "15 May 2024. It must start" in assert_refused(staff_client, seat, {"valid_from": HELD + DAY}).text
    assert "20 May 2024. It must end" in assert_refused(staff_client, seat, {"valid_to": HELD + 4 * DAY}).text


def test_invalid_values_get_their_usual_errors(staff_client, decision):
    assert_refused(staff_client, find_seat("Sara"), {"person": "", "valid_from": "soon", "valid_to": "later"})


def test_day_outside_the_term_blocks_no_edit(staff_client, decision):
    Seat.objects.update(valid_to=HELD - DAY)

    assert submit_form(staff_client, seat_url(find_seat("Sara")), {"decree_number": "12"}).was_redirected
    assert_refused(staff_client, find_seat("Sara"), SUCCESSOR)


def test_revocation_unlocks_the_seat(staff_client, decision, staff):
    assert_refused(staff_client, find_seat("Sara"), SUCCESSOR)

    services.revoke_decision(decision=decision, by=staff, why="Wrong member")

    assert submit_form(staff_client, seat_url(find_seat("Sara")), SUCCESSOR).was_redirected


def test_unlisted_elector_cannot_be_deleted(staff_client, meeting, decision):
    seat = find_seat("Leila")
    seat.attendances.all().delete()
    chosen = {"action": "delete_selected", "_selected_action": seat.pk, "post": "yes"}

    staff_client.post("/en/admin/council/seat/", chosen)
    page = staff_client.post(seat_url(seat, "delete"), {"post": "yes"})

    [obstacle] = UndoSeats().obstacles(ImportBatch(created=[seat.pk]))
    assert "Leila Moradi. Give it an end date instead." in obstacle
    assert obstacle in page.text


def test_alternate_who_attended_is_locked(staff_client, meeting, staff):
    alternate = build.seat("Ali Bagheri", alternate_for=find_seat("Omid"))
    build.attendance(meeting, alternate)
    assert find_locked([alternate]) == {}

    adopt_plans(meeting, staff)

    assert_refused(staff_client, alternate, SUCCESSOR)


def test_appointed_seat_is_locked(staff_client, meeting):
    decision = proposal(meeting)
    SeatElection.objects.create(decision=decision, person="Ali Bagheri", role="actor")
    services.adopt_decision(decision=decision, by=None)
    before = read_public(DECISION)

    assert_refused(staff_client, find_seat("Bagheri"), SUCCESSOR)
    submit_form(staff_client, seat_url(find_seat("Bagheri")), {"valid_from": HELD + 9 * DAY}).accepted()

    assert read_public(DECISION) == before


def test_ballot_locks_the_day_it_was_sent(time_machine, staff):
    seats = voting_by_mail.members()
    sent_on = today()
    ProgramYear.objects.update(end=sent_on + 30 * DAY)
    decision = voting_by_mail.proposal()
    services.send_ballot(decision=decision, last_day=sent_on + 7 * DAY, by=staff)
    time_machine.move_to(timezone.now() + 2 * DAY)
    for paper in BallotPaper.objects.all():
        services.answer_ballot(paper=paper, choice="for", by=staff)
    services.close_ballot(decision=decision, by=staff)

    assert find_locked(seats[:1]) == {seats[0]: [sent_on]}


def test_reports_lock_their_authors_seat(case, staff_client, decision, supervisor):
    seat = build.seat("Ali Bagheri", "supervisor", user=supervisor, is_voting=False)
    entry = report_progress(decision)
    indicator = build.indicator(entry.activity.plan)
    build.approve(indicator.plan)
    acts = {
        "report": lambda: report_progress(decision, by=supervisor),
        "reading": lambda: build.reading(indicator, 5, by=supervisor),
        "verdict": lambda: build.verification(entry, percent=40, by=supervisor),
    }
    for name, act in acts.items():
        with case(act=name):
            act()
            before = read_public(PLAN)
            assert "Ali Bagheri" in before[PLAN]
            assert_refused(staff_client, seat, {"role": "observer"})
            assert_refused(staff_client, seat, {"valid_to": today() - DAY})
            assert read_public(PLAN) == before


def test_report_outside_the_term_locks_nothing(decision, supervisor):
    report_progress(decision, by=supervisor)

    assert find_locked([build.seat(user=supervisor, valid_from=today() + DAY)]) == {}


def test_spellings_are_the_same_name():
    assert is_same_name("سارا احمدی", "سرکار خانم دکتر سارا احمدی", max_letters=1)
    assert is_same_name("علی موسوی", "حجت الاسلام سید علی موسوی", max_letters=1)
    assert is_same_name("سید علی موسوی", "سیدعلی موسوی", max_letters=1)
    assert is_same_name("محمد رضا کریمی", "محمدرضا كريمي", max_letters=1)
    assert is_same_name("سرین صادقی", "نسرین صادقی", max_letters=1)
    assert is_same_name("دکنر سارا احمدی", "دکتر سارا احمدی", max_letters=1)
    assert is_same_name("مهندس علی احمدی", "دکتر علی احمدی", max_letters=1)
    assert is_same_name("Sara Ahmdai", "Sara Ahmadi", max_letters=1)
    assert is_same_name("زهرا آقا محمدی", "خانم زهرا آقا محمدی", max_letters=1)
    assert is_same_name("Dr. Sara Ahmadi", "Sara Ahmadi", max_letters=1)


def test_other_people_are_not():
    assert not is_same_name("سارا احمدی", "مریم احمدی", max_letters=1)
    assert not is_same_name("آقای احمدی", "خانم احمدی", max_letters=1)
    assert not is_same_name("رضا کریمی", "محمد رضا کریمی", max_letters=1)
    assert not is_same_name("Sara Ahmadi", "Ahmadi", max_letters=1)
    assert not is_same_name("Mr Ahmadi", "Ms Ahmadi", max_letters=1)
    assert not is_same_name("حسن احمدی", "حسین محمدی", max_letters=1)
    assert not is_same_name("Reza Karimi", "Reza Rahimi", max_letters=1)
    assert not is_same_name("Member 1", "Member 2", max_letters=1)


def test_closed_year_locks_the_first_year(staff_client):
    Cluster.objects.update(first_year=1403, stage="running")
    build.year(1403, ordinal=1)
    form = submit_form(staff_client, profile_url(), {"name": ""}).form("first_year")
    ProgramYear.objects.update(state="closed")
    before = read_public("/progress/", "/progress/1403/")

    form.submit({"name": Cluster.objects.get().name, "first_year": 1402})

    assert 'name="first_year"' not in staff_client.get(profile_url()).text
    assert "The first year cannot be changed" in staff_client.get(profile_url()).text
    assert Cluster.objects.get().first_year == 1403
    assert read_public("/progress/", "/progress/1403/") == before
