"""An annual report on a proposal, and a published one when a date is corrected afterwards."""

import copy
import datetime as dt

import pytest
from django.urls import reverse

from actionplans.models import Baseline
from council.models import Meeting
from council.registries import subjects
from editions.models import YearEdition
from editions.services import propose_edition, take_back_edition
from editions.services.verifying import faults
from filing.corrections import write
from tests.editions import build_editions
from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def media(shared_media):
    return shared_media


@pytest.fixture(scope="module")
def frozen(shared, shared_media):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("editions.services.freezing.made_files", build_editions.cheap_files)
        return build_editions.frozen()


@pytest.fixture
def edition(frozen, cheap_files):
    return copy.deepcopy(frozen)


def test_it_is_described_by_its_checksum_and_moves_with_its_proposal(edition, staff):
    old, new = build.decision(), build.decision()
    propose_edition(edition=edition, decision=old, by=staff)
    shown = subjects.snapshot(old)

    subjects.move(old, new, staff)

    assert edition.sha256 in str(shown)
    assert (subjects.snapshot(old), subjects.snapshot(new), list(faults())) == ([], shown, [])


def test_the_decision_that_published_it_still_describes_it(edition):
    build_editions.publish(edition)

    assert edition.sha256 in str(subjects.snapshot(YearEdition.objects.get().decision))


def test_it_can_leave_a_cancelled_meeting(edition, staff):
    old, new = build.decision(), build.decision()
    propose_edition(edition=edition, decision=old, by=staff)
    Meeting.objects.filter(pk=old.agenda_item.meeting_id).update(state=Meeting.State.CANCELLED)

    propose_edition(edition=edition, decision=new, by=staff)
    Meeting.objects.filter(pk=new.agenda_item.meeting_id).update(state=Meeting.State.CANCELLED)
    take_back_edition(edition=edition, by=staff, why="اشتباه")

    assert (YearEdition.objects.get().decision, list(faults())) == (None, [])


def test_a_withdrawn_report_is_neither_counted_nor_listed_as_one_to_publish(client, edition, staff):
    client.force_login(staff)

    def listed():
        pages = (client.get(reverse("admin:reports_overview"), {"waits": queue}) for queue in ("publish", 1))
        return tuple(len(page.context["rows"]) for page in pages)

    assert listed() == (1, 0)
    take_back_edition(edition=edition, by=staff, why="اشتباه")
    assert listed() == (0, 1)


def test_it_stays_valid_when_the_date_of_a_baseline_is_corrected(edition, staff):
    build_editions.publish(edition)
    baseline, day = Baseline.objects.first(), dt.date(2024, 5, 10)

    write(baseline, "in_force_on", day, "تاریخ نادرست", staff)
    baseline.in_force_on = day
    baseline.save()

    assert (list(faults()), YearEdition.objects.get().document) == ([], edition.document)
