"""After the sign-off, the handover page shows what the council decided on."""

import datetime as dt

import pytest
from django.urls import reverse

from council.models import Cluster
from council.services import adopt_decision, revoke_decision
from council.services.meeting_dates import correct_meeting_date
from council.services.paper_decisions import Paper
from editions.domain.document.handover import exception_counts
from editions.domain.document.year import readiness_facts
from handover import services
from handover.documents.checklist import pdf_data
from handover.models import Criterion
from handover.services.earlier_handover import record_earlier_handover
from tests.council.build_council import ready
from tests.editions import build_editions
from tests.handover.build_handover import assessment, criterion
from tests.support import build
from tests.support.forms import submit_form
from tests.support.paper import scan
from tests.support.public_pages import open_public, read_public

pytestmark = pytest.mark.usefixtures("english", "cluster")
DAY = dt.timedelta(days=1)
HELD = build.APPROVAL_DAY
PAGE = "/handover/"


def sign_off(by):
    decision = ready()
    services.propose_closing(decision=decision, exception="Income is still low.", by=by)
    return adopt_decision(decision=decision, by=by)


def read_card():
    return open_public(f"/en{PAGE}").response.context["card"]


def test_later_edits_change_nothing(case, staff_client, staff):
    criterion(4, as_of=HELD - 9 * DAY)
    low = criterion(2, as_of=HELD - DAY)
    unassessed = criterion()
    decision = sign_off(staff)
    before = read_public(PAGE)
    report = readiness_facts(HELD + DAY)
    assert "50.0% readiness on the day of the handover" in before[f"/en{PAGE}"]
    assert "1 of 3 required criteria met" in before[f"/en{PAGE}"]
    assert exception_counts() == {"met": 1, "required": 3}

    def edit(**values):
        submit_form(staff_client, f"/en/admin/handover/criterion/{low.pk}/change/?edit", values).accepted()

    edits = {
        "weight": lambda: edit(weight="80"),
        "pass score": lambda: edit(threshold="1"),
        "required": lambda: edit(must_have=None),
        "order": lambda: edit(order="30000"),
        "added": lambda: criterion(4, as_of=HELD),
        "deleted": lambda: Criterion.objects.filter(pk=unassessed.pk).delete(),
        "corrected score": lambda: assessment(low, 4, as_of=HELD - DAY),
        "first score": lambda: assessment(unassessed, 4, as_of=HELD),
        "confirmed": lambda: Criterion.objects.update(confirmed_by=decision),
    }
    for name, change in edits.items():
        with case(edit=name):
            change()
            assert read_public(PAGE) == before
            assert readiness_facts(HELD + DAY) == report


def test_sign_off_without_criteria_gains_none(staff):
    sign_off(staff)
    before = read_public(PAGE)

    criterion(4, as_of=HELD)

    assert read_public(PAGE) == before


@pytest.mark.parametrize("shift", [-3 * DAY, 3 * DAY])
def test_corrected_date_keeps_the_scores(staff, shift):
    row = criterion(1, as_of=HELD - 9 * DAY)
    assessment(row, 2, as_of=HELD)
    assessment(row, 4, as_of=HELD + DAY)
    meeting = sign_off(staff).agenda_item.meeting

    correct_meeting_date(meeting=meeting, held_on=HELD + shift, reason="Typo", by=staff)

    card = read_card()
    assert card.readiness.share == 50
    assert [one.score for one in card.lines[0].history] == [2, 1]
    assert "12 May 2024" not in card.trend["svg"]


def test_later_confirmation_is_not_credited(staff):
    criterion(3, as_of=HELD, confirmed_by=build.adopted_decision())
    sign_off(staff)
    assert "Confirmed Decision 1403/01-01" in open_public(f"/en{PAGE}").text

    later = build.adopted_decision(build.agenda_item(build.meeting(held_on=HELD + DAY)))
    Criterion.objects.update(confirmed_by=later)

    assert "Confirmed Yes" in open_public(f"/en{PAGE}").text


def test_revoked_sign_off_is_live_again(staff):
    row = criterion(2, as_of=HELD)
    decision = sign_off(staff)
    assessment(row, 4, as_of=HELD)

    revoke_decision(decision=decision, by=staff, why="Mistake")

    assert read_card().readiness.share == 100


def test_earlier_report_keeps_its_own_day(staff):
    assessment(criterion(1, as_of=HELD - DAY), 4, as_of=HELD)
    sign_off(staff)

    assert readiness_facts(HELD - DAY)["met"] == 0
    assert readiness_facts(HELD)["met"] == 1


def test_live_readiness_says_so():
    build.approve(build.activity().plan)
    criterion(2)

    assert "ready for handover, by today’s criteria" in open_public("/en/progress/1403/").text
    assert "Handover readiness by today’s criteria (percentage)" in open_public("/en/progress/compare/").text


def test_published_readiness_is_not_called_live(cheap_files):
    criterion(2)
    build_editions.publish(build_editions.frozen(build_editions.ready_year()))

    text = open_public("/en/progress/compare/").text

    assert "Handover readiness (percentage) 50.0" in text
    assert "today’s criteria" not in text


def test_paper_handover_stays_live(staff):
    Cluster.objects.update(stage="handed_over")
    record_earlier_handover(paper=Paper(HELD, "12/345", scan()), by=staff)

    criterion(3, as_of=HELD)

    assert read_card().readiness.share == 75


def test_working_figures_are_labelled(staff_client, staff):
    criterion(2, as_of=HELD)
    overview = reverse("admin:handover_overview")
    assert "today’s figures" not in staff_client.get(overview).text

    sign_off(staff)

    assert "today’s figures" in staff_client.get(overview).text
    assert "today’s figures" in pdf_data(HELD)["closing"]
