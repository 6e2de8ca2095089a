"""The council meets after the programme's last day, in a year that is not part of it."""

import datetime as dt
import json
from types import SimpleNamespace

import pytest
from django.contrib.auth.models import AnonymousUser
from django.core.exceptions import ValidationError
from django.urls import reverse

from actionplans.hooks import planning_queues
from actionplans.models import ActionPlan
from actionplans.services import earlier_approval, propose_plans
from actionplans.services.opening import open_year
from cluster_portal.dashboard.start_facts import read_facts, working_year
from council import services
from council.models import Cluster, Meeting, ProgramYear
from council.services.meeting_dates import correct_meeting_date, preview_meeting_date
from filing.models import StateChange
from filing.services import record_change
from ops.demo import loading as demo
from ops.loading.council.reported import year_row
from persian.jalali import to_gregorian, today
from reports.domain.reading.reading import read_years
from reports.domain.wording.remedied import readiness_at
from tests.council.build_council import proposal
from tests.handover import build_handover
from tests.support import build
from tests.support.ending import (
    approve_plan,
    morning,
    profile_url,
    proposal_today,
    propose_plan,
    save_profile,
    sign_off,
)
from tests.support.forms import submit_form
from tests.support.journeys import Person

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
ADD = "/en/admin/council/meeting/add/"
REFUSAL = "1404 is after the programme."


@pytest.fixture(autouse=True)
def last_year(db, time_machine):
    time_machine.move_to(morning(1404, 1, 16))
    return build.year(verification_interval=3)


@pytest.fixture
def year():
    return services.add_meeting(held_on=today()).year


def years():
    return sorted(ProgramYear.objects.values_list("year", flat=True))


def test_meeting_opens_the_year(staff_client, staff):
    assert "has not been opened" not in staff_client.get(ADD).text

    submit_form(staff_client, ADD, {"held_on": "1404/01/20"}, twice=True).accepted()

    assert Meeting.objects.get().key == "1404-01"
    assert Meeting.objects.get().year.verification_interval == 3
    assert Cluster.objects.get().years == 3
    assert StateChange.objects.get(model="council.programyear").by == staff


def test_ballot_opens_a_later_year(time_machine):
    time_machine.move_to(morning(1406, 2, 1))
    decision = services.propose_by_mail(title="Report", text="It is published.")
    assert decision.agenda_item.meeting.year.ordinal == 6
    assert years() == [1403, 1406]


def test_year_opens_90_days_ahead(time_machine):
    time_machine.move_to(morning(1405, 1, 1) - dt.timedelta(days=91))
    with pytest.raises(ValidationError, match="can be entered from 21 December 2025"):
        services.add_meeting(held_on=to_gregorian(1405, 2, 1))
    time_machine.shift(dt.timedelta(days=1))
    assert services.add_meeting(held_on=to_gregorian(1405, 2, 1)).key == "1405-01"


@pytest.mark.parametrize(
    "values", [{"ends_at": "10:00"}, {"number": "100"}, {"held_on": "1402/05/05"}, {"held_on": "1414/01/20"}]
)
def test_refused_form_opens_nothing(staff_client, values):
    page = submit_form(staff_client, ADD, {"held_on": "1404/01/20"} | values)
    assert page.errors
    assert years() == [1403]


def test_draft_moves_past_the_end(staff_client):
    meeting = services.add_meeting(held_on=build.LAST_DAY_1403)
    url = reverse("admin:council_meeting_change", args=[meeting.pk])
    submit_form(staff_client, url, {"held_on": "1404/01/20"}).accepted()
    assert Meeting.objects.get().key == "1404-01"


def test_corrected_date_opens_the_year(staff):
    correction = {"meeting": build.meeting(), "held_on": today(), "reason": "A typo", "by": staff}
    preview_meeting_date(**correction)
    assert years() == [1403]
    correct_meeting_date(**correction)
    assert years() == [1403, 1404]


def test_year_of_moved_meeting_is_deleted(year, staff_client):
    meeting = Meeting.objects.get()
    submit_form(staff_client, reverse("admin:council_meeting_change", args=[meeting.pk]), {"held_on": "1403/12/20"})
    assert years() == [1403]
    assert staff_client.get(reverse("admin:council_meeting_history", args=[meeting.pk])).status_code == 200


def test_year_is_labelled(year, staff):
    for url in ("/en/progress/", "/en/progress/1404/", "/en/progress/compare/"):
        text = Person().open(url).text
        assert "After the programme" in text
        assert "Fourth year" not in text
        assert "Year 4 of" not in text
        assert "In planning" not in text
    assert "After the programme" in Person(staff).admin("actionplans_year", 1403).text
    assert "After the programme" in Person(staff).admin("council_programyear_changelist").text
    assert year not in ProgramYear.objects.of_programme()
    assert Person().open("/api/v1/years/1404").json()["ordinal"] == 4


def test_only_the_sign_offs_year_becomes_the_networks(year, staff, time_machine):
    time_machine.move_to(morning(1405, 1, 20))
    sign_off(staff)
    assert "After the programme" in Person().open("/en/progress/1404/").text
    assert "One of the network’s own years." in Person().open("/en/progress/1405/").text


def test_years_form_saves(year, staff):
    Person(staff).change("council_programyear", year, verification_interval="1")
    assert ProgramYear.objects.get(year=1404).verification_interval == 1


def test_year_cannot_be_renumbered_past_the_end(last_year):
    last_year.ordinal = 4
    with pytest.raises(ValidationError, match="lasts 3 years"):
        last_year.full_clean()


def test_admin_stays_on_the_last_year(year, last_year, staff, council_member):
    build.year(1402, "planning")
    for user in (staff, council_member):
        assert Person(user).admin("actionplans_planning").url == reverse("admin:actionplans_year", args=[1403])
    assert planning_queues.waiting_items(staff) == []
    assert "Plan the next year" not in Person(staff).admin("actionplans_year", 1403).text
    Person(staff).add("actionplans_actionplan", title="Fair")
    assert ActionPlan.objects.get().year == last_year


def test_proposal_is_refused(staff):
    with pytest.raises(ValidationError) as refusal:
        propose_plan(staff)
    assert refusal.value.code == "after programme"


def test_pages_link_to_the_ways_on(year, staff):
    plan = build.plan(year=year)
    for name in ("actionplans_year", "actionplans_propose"):
        page = Person(staff).admin(name, 1404)
        assert REFUSAL in page.text
        assert reverse("admin:handover_sign_off") in page.links
        assert f"{profile_url()}#id_years" in page.source
        assert not page.tree.xpath("//button[contains(., 'Propose')]")
    assert "Propose to the council" not in Person(staff).admin("actionplans_actionplan_change", plan.pk).text


def test_paper_approval_is_refused(year):
    assert earlier_approval.obstacle(year).startswith(REFUSAL)


def test_adoption_is_refused_after_revocation(staff):
    signed = sign_off(staff)
    proposal = propose_plan(staff)
    services.revoke_decision(decision=signed, by=staff, why="A mistake")

    with pytest.raises(ValidationError, match=REFUSAL):
        services.adopt_decision(decision=proposal, by=staff)

    board = Person(staff).admin("council_meeting_board", proposal.agenda_item.meeting_id)
    assert reverse("admin:handover_sign_off") in board.links
    assert f"{profile_url()}#id_years" in board.source


def test_approved_plans_block_revocation(staff):
    signed = sign_off(staff)
    approve_plan(staff)
    with pytest.raises(ValidationError) as refusal:
        services.revoke_decision(decision=signed, by=staff, why="A mistake")
    assert refusal.value.code == "network year"


@pytest.mark.parametrize("expected", [None, 1404])
def test_extension_takes_the_opened_year(year, staff, expected):
    assert open_year(by=staff, expected=expected, extend=True) == year
    assert Cluster.objects.get().years == 4
    assert approve_plan(staff).is_in_force


def test_extension_skips_a_year_without_meetings(staff, time_machine):
    time_machine.move_to(morning(1405, 1, 20))
    year = services.add_meeting(held_on=today()).year
    assert open_year(by=staff, extend=True) == year


def test_next_year_still_needs_an_extension(year, staff):
    with pytest.raises(ValidationError, match="lasts 3 years"):
        open_year(by=staff)


def test_first_year_can_be_corrected(staff_client, time_machine):
    Cluster.objects.update(first_year=1402, years=2)
    ProgramYear.objects.update(ordinal=2)
    services.add_meeting(held_on=today())
    save_profile(staff_client, first_year="1401", years="3").accepted()
    assert dict(ProgramYear.objects.values_list("year", "ordinal")) == {1403: 3, 1404: 4}


def test_removing_the_demo_does_not_extend(year):
    before = json.dumps({"years": 3, "handover_due_year": None})
    record_change(Cluster.objects.get(), by=None, old="", new=demo.DEMO_CREATED, why=before)
    demo.remove_sample()
    assert Cluster.objects.get().years == 3


@pytest.mark.engines
def test_newest_year_with_approved_plans_leads(staff, time_machine):
    ProgramYear.objects.update(state="planning", approved_on=None)
    build.year(1401, "planning", reported_plan_count=4)
    build.year(1402, "planning")
    for number in (1402, 1403):
        time_machine.move_to(morning(number, 2, 26))
        approve_plan(staff)
    assert [year.year for year in ProgramYear.objects.in_turn()] == [1403, 1402, 1401]
    assert "The council has approved 1 plan." in Person().open("/en/").text


def test_year_shows_no_readiness(year):
    build_handover.criterion(3)
    years = read_years(AnonymousUser(), counted=True)
    assert [row.year for row in years if readiness_at(row)] == [1403]


def test_first_steps_skip_the_year(year, last_year):
    ProgramYear.objects.filter(pk=last_year.pk).update(state="closed")
    Cluster.objects.update(set_up_on=to_gregorian(1405, 2, 1))
    assert working_year() == (None, 0)
    assert not read_facts().has_earlier_years


def test_cluster_file_cannot_fill_the_year(year):
    with pytest.raises(ValueError, match="not one of this cluster’s programme years"):
        year_row(SimpleNamespace(refuse=ValueError), 1404)


def test_misnumbered_year_gives_an_error(staff_client):
    build.year(1402, "planning", ordinal=4)
    assert "already" in submit_form(staff_client, ADD, {"held_on": "1404/01/20"}).text
    assert not Meeting.objects.exists()


def test_moved_meeting_spares_other_years(staff_client):
    build.year(1402, "planning")
    meeting = services.add_meeting(held_on=to_gregorian(1402, 5, 1))
    for day in ("1404/02/01", "1404/02/02"):
        submit_form(
            staff_client, reverse("admin:council_meeting_change", args=[meeting.pk]), {"held_on": day}
        ).accepted()
    assert sorted(years()) == [1402, 1403, 1404]


def test_approval_cannot_predate_the_sign_off(staff, time_machine):
    earlier = proposal_today()
    time_machine.move_to(morning(1404, 3, 1))
    sign_off(staff)
    propose_plans(decision=earlier, plans=[build.plan(year=build.year(1404))], by=staff)
    with pytest.raises(ValidationError, match="dated before the sign-off"):
        services.adopt_decision(decision=earlier, by=staff)


def test_networks_plans_secure_an_early_sign_off(staff, time_machine):
    Cluster.objects.update(years=5)
    time_machine.move_to(morning(1403, 6, 1))
    decision = sign_off(staff)
    time_machine.move_to(morning(1404, 1, 16))
    approve_plan(staff)
    with pytest.raises(ValidationError, match="The network has approved plans"):
        services.revoke_decision(decision=decision, by=staff, why="A mistake")


def test_councils_own_plans_do_not_block_revoking(staff, time_machine):
    Cluster.objects.update(years=5)
    time_machine.move_to(morning(1403, 12, 1))
    approval = proposal_today()
    propose_plans(decision=approval, plans=[build.plan(year=open_year(by=staff))], by=staff)
    services.adopt_decision(decision=approval, by=staff)
    services.revoke_decision(decision=sign_off(staff), by=staff, why="A mistake")
    assert Cluster.objects.get().handed_over_on is None


def test_new_plan_does_not_default_to_a_skipped_year(year, staff):
    build.year(1402, "planning")
    ProgramYear.objects.filter(year=1403).update(state="closed")
    assert Person(staff).admin("actionplans_actionplan_add").form("title").values["year"] == [str(year.pk)]


def redate(decision, day, by):
    correct_meeting_date(meeting=decision.agenda_item.meeting, held_on=to_gregorian(*day), reason="A typo", by=by)


def test_corrected_date_deletes_the_emptied_year(staff):
    redate(proposal_today(), (1403, 12, 20), staff)
    assert years() == [1403]


def test_corrections_keep_plans_after_the_sign_off(staff, time_machine):
    signed = sign_off(staff)
    time_machine.move_to(morning(1404, 2, 1))
    approval = approve_plan(staff)
    time_machine.move_to(morning(1404, 3, 1))
    with pytest.raises(ValidationError, match="approved before the sign-off"):
        redate(approval, (1404, 1, 15), staff)
    with pytest.raises(ValidationError, match="approved before the sign-off"):
        redate(signed, (1404, 2, 2), staff)
    redate(signed, (1404, 2, 1), staff)
    assert Cluster.objects.get().handed_over_on == to_gregorian(1404, 2, 1)


def test_one_meeting_moves_sign_off_and_plans(staff, time_machine):
    approval = proposal(sign_off(staff).agenda_item.meeting)
    propose_plans(decision=approval, plans=[build.plan(year=build.year(1404))], by=staff)
    services.adopt_decision(decision=approval, by=staff)
    time_machine.move_to(morning(1404, 3, 1))
    redate(approval, (1404, 2, 1), staff)
    assert Cluster.objects.get().handed_over_on == to_gregorian(1404, 2, 1)
