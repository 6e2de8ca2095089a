"""Each step towards an annual or closing report has a way back, or warns that it has none."""

import pytest
from django.urls import reverse

from editions.models import YearEdition
from editions.services import begin_edition
from tests.editions import build_editions
from tests.support import build
from tests.support.forms import submit_form

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]


@pytest.fixture
def url(client, facilitator, monkeypatch, english):
    monkeypatch.setattr("editions.services.freezing.made_files", build_editions.cheap_files)
    client.force_login(facilitator)
    return reverse("admin:editions_prepare", args=[1403])


def test_discarding_warns_first(client, url):
    build_editions.draft()
    assert "cannot be undone" in client.get(f"{url}?act=drop").text
    assert YearEdition.objects.exists()
    submit_form(client, f"{url}?act=drop", button="Discard draft")
    assert not YearEdition.objects.exists()


def test_withdrawing_loses_no_notes(client, url):
    first = build_editions.frozen()
    submit_form(client, f"{url}?act=back", {"why": "Too early"})
    page = submit_form(client, url, {"erratum": "A payment was missing"}, button="Start")
    assert "Nothing left to do" in page.text
    assert first.notes.count() == 2


def test_published_report_is_not_withdrawn(client, url):
    build_editions.publish(build_editions.frozen())
    page = client.get(f"{url}?act=back").text
    assert "prepare a new version" in page
    assert 'name="why"' not in page


def test_erratum_can_be_reworded(client, url, facilitator):
    year = build_editions.publish(build_editions.frozen()).year
    draft = begin_edition(year=year, by=facilitator, erratum="Mistpyed")
    assert submit_form(client, url, {"erratum": ""}, button="Save all fields").status == 422
    submit_form(client, url, {"erratum": "Mistyped"}, button="Save all fields")
    draft.refresh_from_db()
    assert draft.erratum == "Mistyped"


def test_publishing_warns_first(client, url):
    proposal = build.decision()
    assert "cannot be undone" in client.get(reverse("admin:editions_propose", args=[proposal.pk])).text
    assert "cannot be undone" in client.get(reverse("admin:editions_closingreport_add")).text
