"""A year after the programme opens for drafts, which neither extends the programme nor lets them be approved."""

import datetime as dt

import pytest
from django.core.exceptions import ValidationError

from actionplans import services
from actionplans.models import ActionPlan, PlanProposal
from actionplans.services import earlier_approval
from actionplans.services.opening import open_year
from council.models import Cluster, Decision, Meeting, ProgramYear
from council.services import adopt_decision, propose_by_mail
from council.services.paper_decisions import Paper
from editions.domain.closing.document import begun_years
from persian.jalali import today
from tests.spreadsheets.importers import Wizard
from tests.support import build
from tests.support.ending import morning, proposal_today, sign_off
from tests.support.journeys import Person, press

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
FIRST_DAY = morning(1404, 1, 1) - dt.timedelta(days=90)
REFUSAL = "1404 is after the programme."


@pytest.fixture(autouse=True)
def last_year(db, time_machine):
    time_machine.move_to(FIRST_DAY)
    return build.year(verification_interval=3)


@pytest.fixture
def year(staff):
    return open_year(by=staff, expected=1404)


@pytest.fixture
def draft(year):
    return build.plan(year=year)


def opening_page(user):
    return Person(user).admin("actionplans_planning", open=1)


def offered(user):
    return opening_page(user).tree.xpath("//*[@id='draft-years']//button/@value")


def test_year_opens_without_extension(staff):
    page = Person(staff).admin("actionplans_year", 1403)
    [link] = page.tree.xpath("//a[.='Plan the next year']/@href")

    press(Person(staff).open(link), "Open * for drafts")

    assert ProgramYear.objects.get(year=1404).verification_interval == 3
    assert Cluster.objects.get().years == 3
    assert not Meeting.objects.exists()
    assert offered(staff) == []


def test_opening_twice_is_harmless(year, staff):
    assert open_year(by=staff, expected=1404) == year


def test_a_day_earlier_is_refused(staff, time_machine):
    time_machine.shift(dt.timedelta(days=-1))

    assert "From 21 December 2024, you can open" in opening_page(staff).text
    assert offered(staff) == []
    with pytest.raises(ValidationError, match="lasts 3 years"):
        open_year(by=staff, expected=1404)


@pytest.mark.parametrize(("day", "years"), [((1404, 5, 1), ["1404"]), ((1405, 11, 1), ["1405", "1406"])])
def test_late_handover_drafts_coming_years(staff, time_machine, day, years):
    time_machine.move_to(morning(*day))

    assert offered(staff) == years


def test_programmes_own_year_is_no_draft_year(staff):
    Cluster.objects.update(years=4)

    assert offered(staff) == []


def test_extension_is_still_explicit(staff):
    open_year(by=staff, expected=1404, extend=True)

    assert Cluster.objects.get().years == 4


def test_misnumbered_year_gives_an_error(staff):
    build.year(1402, "planning", ordinal=4)

    with pytest.raises(ValidationError, match="already"):
        open_year(by=staff, expected=1404)


def test_meeting_cannot_take_drafts(draft, staff):
    with pytest.raises(ValidationError, match=REFUSAL):
        services.propose_plans(decision=proposal_today(), plans=[draft], by=staff)


def test_ballot_cannot_take_drafts(draft, staff):
    decision = propose_by_mail(title="Plans", text="They are approved.")

    with pytest.raises(ValidationError, match=REFUSAL):
        services.propose_plans(decision=decision, plans=[draft], by=staff)


def test_posted_proposal_leaves_nothing(draft, staff):
    values = {"plans": draft.pk, "held_on": today().isoformat()}

    page = Person(staff).post(Person(staff).admin("actionplans_propose", 1404).url, values)

    assert REFUSAL in page.response.context["form"].non_field_errors()[0]
    assert not PlanProposal.objects.exists()
    assert not Meeting.objects.exists()


def test_paper_cannot_approve_drafts(draft, staff, time_machine):
    time_machine.move_to(morning(1404, 3, 1))
    Cluster.objects.update(set_up_on=today())
    paper = Paper(morning(1404, 1, 20).date(), "7", None, is_public=False)

    with pytest.raises(ValidationError, match=REFUSAL):
        earlier_approval.record_earlier_approval(year=draft.year, paper=paper, by=staff)

    assert not Decision.objects.exists()


def test_budget_cannot_be_approved_alone(draft, staff):
    decision = proposal_today()
    services.propose_funding(funding=build.funding(draft), decision=decision, by=staff)

    with pytest.raises(ValidationError, match="is not approved"):
        adopt_decision(decision=decision, by=staff)


def test_year_cannot_be_approved(draft, staff):
    with pytest.raises(ValidationError, match="No plans have been approved"):
        services.approve_year(year=draft.year, by=staff)


def test_import_makes_only_drafts(year, client, staff):
    client.force_login(staff)

    Wizard(client, "plans", [["Plan", "Activity"], ["Market", "Fair"]]).accept()

    assert ActionPlan.objects.get().is_draft
    assert Cluster.objects.get().years == 3


@pytest.mark.parametrize("way", ["handover", "extension"])
def test_drafts_are_approved_later(draft, staff, way):
    if way == "handover":
        sign_off(staff)
    else:
        open_year(by=staff, extend=True)
    decision = proposal_today()

    services.propose_plans(decision=decision, plans=[draft], by=staff)
    adopt_decision(decision=decision, by=staff)

    assert ActionPlan.objects.approved().get() == draft


@pytest.mark.parametrize("days_later", [0, 120])
def test_drafts_lengthen_nothing(staff, last_year, time_machine, days_later):
    build.approve(build.plan(year=last_year))
    time_machine.shift(dt.timedelta(days=days_later))

    def read():
        pages = [Person().open(path) for path in ("/en/", "/en/about/")]
        pages += [Person(staff).admin(name) for name in ("index", "ending")]
        return [page.text for page in pages], begun_years(), list(ProgramYear.objects.of_programme())

    before = read()
    build.plan(year=open_year(by=staff, expected=1404))

    assert read() == before


def test_public_year_hides_its_drafts(year):
    build.plan(year=year, title="Secret fair")

    for path in ("/en/progress/", "/en/progress/1404/"):
        text = Person().open(path).text
        assert "After the programme" in text
        assert "Secret fair" not in text
        assert "Fourth year" not in text
