"""What was corrected or taken back stands in the edition; editions are taken back, too."""

import json

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from council.services import revoke_decision
from editions.domain.document import SCHEMA_15
from editions.models import YearEdition
from editions.services import begin_edition, propose_edition, run_publication, take_back_edition
from editions.services.publishing import undo_publication
from editions.services.verifying import faults
from filing.corrections import correct
from tests.editions import build_editions as build_here
from tests.editions.test_schema import LATEST, SECOND
from tests.support import build

pytestmark = pytest.mark.django_db


def document(edition):
    return json.loads(edition.document)


def test_an_edition_tells_what_was_corrected_and_taken_back(client):
    made = build_here.ready_year()
    plan = made.year.plans.first()
    before = plan.title
    correct(row=plan, values={"title": "عنوان درست"}, reason="غلط تایپی", by=made.facilitator)
    held = build.meeting(year=made.year)
    wrong = build.adopted_decision(build.agenda_item(held), source=None, snapshot={"electors": []})
    revoke_decision(decision=wrong, by=made.facilitator, why="اشتباه ثبت شد")
    type(held).objects.filter(pk=held.pk).update(state="published")

    edition = build_here.publish(build_here.frozen(made))
    frozen = document(edition)
    page = client.get(reverse("editions:edition_detail", args=[1403, 1])).content.decode()

    assert frozen["schema"] == SCHEMA_15
    assert LATEST.is_valid(frozen)
    assert not SECOND.is_valid(frozen)
    assert [(row["about"], row["subject"], row["former"], row["value"]) for row in frozen["corrections"]] == [
        ("revoked", wrong.number, None, None),
        ("corrected", plan.key, before, "عنوان درست"),
    ]
    assert frozen["decisions"]
    assert wrong.number not in [row["number"] for row in frozen["decisions"]]
    assert all(text in page for text in (before, "غلط تایپی", "اشتباه ثبت شد", "schema-15.json"))
    assert list(faults()) == []


def test_what_is_corrected_after_the_freezing_leaves_the_edition_whole(monkeypatch):
    monkeypatch.setattr("editions.services.freezing.made_files", build_here.cheap_files)
    made = build_here.ready_year()
    edition = build_here.publish(build_here.frozen(made))
    plan = made.year.plans.first()

    correct(row=plan, values={"title": "عنوان درست"}, reason="غلط تایپی", by=made.facilitator)

    assert document(edition)["corrections"] == []
    assert [fault for fault in faults() if "title" in str(fault)] == []
    type(plan).objects.filter(pk=plan.pk).update(title="عنوانی که کسی اصلاح نکرد")


def test_a_frozen_edition_is_taken_back_and_another_one_begun(client, monkeypatch):
    monkeypatch.setattr("editions.services.freezing.made_files", build_here.cheap_files)
    made = build_here.ready_year()
    edition = build_here.frozen(made)
    client.force_login(made.facilitator)
    made.facilitator.is_superuser = made.facilitator.is_staff = True
    made.facilitator.save()

    client.post(reverse("admin:editions_prepare", args=[1403]), {"act": "back", "why": "یک پیوست جا ماند"})

    edition = YearEdition.objects.get(pk=edition.pk)
    assert (edition.state, edition.taken_back.reason) == ("frozen", "یک پیوست جا ماند")
    decision = build.decision(build.agenda_item(made.meeting))
    with pytest.raises(ValidationError):
        propose_edition(edition=edition, decision=decision, by=made.facilitator)
    assert begin_edition(year=made.year, by=made.facilitator, erratum="پیوست افزوده شد.").number == 2


def test_a_published_edition_stays_and_so_does_its_decision(monkeypatch):
    monkeypatch.setattr("editions.services.freezing.made_files", build_here.cheap_files)
    first, _second = build_here.two_frozen()
    decision, by = build_here.proposed(first), build.user()
    run_publication(decision, by)

    for refused in (
        lambda: take_back_edition(edition=first, by=by, why="اشتباه"),
        lambda: undo_publication(decision, by, "اشتباه"),
    ):
        with pytest.raises(ValidationError):
            refused()
    assert YearEdition.objects.get(number=1).state == "published"


def test_the_correction_of_a_confidential_decision_stays_out_of_the_annual_report(client):
    made = build_here.ready_year()
    held = build.meeting(year=made.year, state="published")
    until = made.year.end.replace(year=2099)
    fields = {"text": "Secret price", "confidential_until": until, "source": None, "snapshot": {"electors": []}}
    decision = build.adopted_decision(build.agenda_item(held), **fields)
    correct(row=decision, values={"text": "Secret amount"}, reason="Typo", by=made.facilitator)

    edition = build_here.publish(build_here.frozen(made))

    snapshot = client.get(reverse("editions:snapshot", args=[made.year.year, edition.number])).getvalue().decode()
    assert decision.number in snapshot
    assert "Secret" not in snapshot
