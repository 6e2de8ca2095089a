"""Try it words its tours for today's data, and English pages relate the two names of a year."""

import datetime as dt

import pytest
import time_machine
from django.core.files.base import ContentFile
from django.utils import translation

from actionplans import services
from cluster_portal.try_it import edit_tour, evidence_tour, proposal_tour
from council.models import Meeting, Seat
from filing.uploads import store_file
from persian.jalali import today
from persian.templatetags.persian import paired_year
from tests.actionplans.approved_plan import NOW, running_plan
from tests.council.build_overview import next_year, propose_all
from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.fixture
def plan(person_in):
    with time_machine.travel(NOW):
        yield running_plan(person_in("staff"))


@pytest.mark.parametrize(("days", "stage"), [(7, "later"), (0, "called"), (-1, "later")])
def test_tour_follows_meeting_date(plan, days, stage):
    build.meeting(held_on=today() + dt.timedelta(days=days), state="called", starts_at=dt.time(10), place="Hall")

    assert edit_tour()["meeting"] == stage


def test_tour_opens_only_sample_invitation(client):
    propose_all(next_year())
    assert proposal_tour() is None
    Meeting.objects.update(is_sample=True)
    assert proposal_tour() is None
    Seat.objects.update(is_sample=True)

    assert "۳ برنامه عمل برای سال ۱۴۰۴" in client.get(proposal_tour()["invitation_url"]).text


def test_editing_ends_with_year(plan):
    with time_machine.travel(plan.year.end):
        assert edit_tour()["meeting"] == "draft"
    with time_machine.travel(plan.year.end + dt.timedelta(days=1)):
        assert edit_tour() is None


def test_edit_tour_spares_a_plan(plan):
    first = edit_tour()["plan"]

    assert edit_tour(spared=first.pk)["plan"] != first


@pytest.mark.parametrize("is_public", [True, False])
def test_tour_needs_verified_public_evidence(plan, person_in, is_public):
    by = person_in("facilitator")
    file = store_file(ContentFile(b"a,b\n1,2\n", name="list.csv"), by=by)
    files = [services.Attachment(file, caption="List", is_public=is_public)]
    entry = services.record_entry(activity=plan.activities.first(), as_of=today(), percent=90, files=files, by=by)
    assert evidence_tour() is None

    services.verify_entry(entry=entry, by=person_in("supervisor"))

    with time_machine.travel(plan.year.end + dt.timedelta(days=1)):
        assert bool(evidence_tour()) is is_public


@pytest.mark.parametrize("page", ["/en/council/", "/en/admin/"])
def test_english_pages_explain_year(plan, client, person_in, page):
    client.force_login(person_in("facilitator"))

    assert "Iranian year 1403 is 2024/25." in client.get(page).text


@pytest.mark.parametrize(("language", "name"), [("en", "1403 (2024/25)"), ("fa", "۱۴۰۳")])
def test_paired_year(language, name):
    with translation.override(language):
        assert paired_year(1403) == name
