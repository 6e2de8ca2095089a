"""A private number that an earlier release stored in a text that nobody can edit leaves by no way out."""

import pytest
from django.apps import apps
from django.core.cache import cache
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from actionplans import services
from actionplans.models import PlanProposal
from council.models import Agreement, Decision
from council.services import add_correction, adopt_decision, revoke_decision, settle_decision
from editions.domain.todo import tasks_of
from editions.services import begin_edition, freeze_edition, write_note
from editions.services.verifying.histories import history_faults
from filing import corrections
from filing.append_only import AppendOnlyQuerySet
from filing.uploads import store_file
from filing.withholding.registry import contents
from filing.withholding.services import withhold
from handover.documents.writing import table_lines
from handover.models import Assessment
from ops.backups.engine_move import source_rows
from ops.upgrade.steps import refresh_search
from persian.private_numbers import MASK, has_mask
from persian.public_texts import NUMBER_FREE
from search.indexing import refresh_entries
from tests.actionplans import build_money
from tests.council import build_proposals
from tests.editions import build_editions
from tests.handover import build_handover
from tests.reports.build_year import day, small_year
from tests.support import build
from tests.support.papers import PDF
from tests.support.private_numbers import CARD, PHONE, has_number, numbers_allowed
from tests.support.surfaces import text_at
from tests.support.walking import Walk
from tests.trainings import build_trainings, certifying
from trainings.services.certificates import revoke_certificate

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
TEXT = f"کارت {CARD} تماس {PHONE}"
HISTORY = "/progress/1403/plans/1/history/"
TABLES = ["payments", "entries", "readings", "decisions", "plans", "activities", "indicators", "funding", "courses"]
DOCUMENTS = ["state.pdf", "state.docx", "state.xlsx", "state-slides.pdf", "plans.pdf", "plans.docx"]


def plant_in_reports(made):
    activity = made.waiting.activity
    texts = dict.fromkeys(["progress_word", "narrative", "fall_reason", "obstacle", "corrective_action"], TEXT)
    build.entry(activity, 12, as_of=day(5, 31), returned=TEXT)
    build.entry(activity, 20, as_of=day(6, 31), verified=20, **texts)
    indicator = build.indicator(made.one, title=TEXT, unit=PHONE, measure="trainees")
    build.reading(indicator, 12, verified=12, note=TEXT)
    file = store_file(SimpleUploadedFile(f"{PHONE}.pdf", PDF), by=made.supervisor)
    build.visit([made.one], findings=TEXT, file=file, is_file_public=True)
    Agreement.objects.create(
        institution=build.institution(), subject=TEXT, valid_from=day(1, 1), file=file, is_file_public=True
    )
    hidden = build.entry(activity, 21, as_of=day(7, 30), verified=21, narrative="Private")
    withhold(content=contents()["report"], row=hidden, reason=TEXT, by=made.supervisor)


def plant_in_plans(made):
    funding = build_money.approved_funding(plan=made.one, subject=TEXT)
    services.reverse_payment(payment=build.payment(funding), reason=TEXT, by=made.facilitator)
    for title in (TEXT, "Market"):
        corrections.correct(row=made.one, values={"title": title}, reason=TEXT, by=made.facilitator)
    plan = build.plan(3, weight=0, year=made.one.year, title=TEXT, objective=TEXT)
    build.activity(plan, title=TEXT, done_when=TEXT)
    build.approve(plan)


def plant_in_decisions(made):
    amendment = build_money.open_decision(text=TEXT)
    facts = {"act": "amend", "payload": {"objective": TEXT}, "reason": TEXT}
    services.propose_plans(decision=amendment, plans=[made.one], by=made.facilitator, **facts)
    adopt_decision(decision=amendment, by=made.facilitator)
    revoked = adopt_decision(decision=build.decision(amendment.agenda_item, by_consensus=True), by=made.facilitator)
    revoke_decision(decision=revoked, by=made.facilitator, why=TEXT)
    settle_decision(decision=build.decision(amendment.agenda_item), state="deferred", by=made.facilitator, why=TEXT)
    add_correction(meeting=made.meeting, text=TEXT, by=made.facilitator)
    return amendment.agenda_item.meeting


def plant_elsewhere(made, staff):
    Assessment.objects.create(criterion=build_handover.criterion(), score=3, as_of=day(6, 1), note=TEXT, by=staff)
    build_trainings.course("cancelled", cancelled_because=TEXT)
    return revoke_certificate(certificate=certifying.certificate(), by=staff, why=TEXT)


@pytest.fixture
def made(staff, facilitator, supervisor):
    """A year whose reasons all hold a number, with minutes that were finalised only afterwards."""
    made = small_year(facilitator=facilitator, supervisor=supervisor)
    with numbers_allowed():
        plant_in_reports(made)
        plant_in_plans(made)
        meeting = plant_in_decisions(made)
        made.certificate = plant_elsewhere(made, staff)
        refresh_entries()
    build_proposals.publish(meeting)
    refresh_search()
    cache.clear()
    return made


def finalise_annual_report(made):
    edition = begin_edition(year=made.one.year, by=made.facilitator)
    for task in tasks_of(edition):
        texts = {"reason": "Rain", "corrective_action": "Wait"}
        write_note(edition=edition, kind=task.kind, subject=task.subject, by=made.facilitator, **texts)
    return freeze_edition(edition=edition, by=made.facilitator)


class Reader(Client):
    """A visitor who notes where a number, or its mask, was shown."""

    def __init__(self):
        super().__init__()
        self.leaks = []
        self.masks = []

    def get(self, path):
        response = super().get(path)
        content = response.getvalue()
        if response.streaming:
            response.streaming_content = [content]
        text = content.decode(errors="ignore") + str(response.headers)
        if has_number(text):
            self.leaks.append(path)
        if MASK in text:
            self.masks.append(path)
        return response


def test_each_unchangeable_text_is_planted(made):
    models = [apps.get_model(label) for label in NUMBER_FREE]
    frozen = [model for model in models if isinstance(model.objects.all(), AppendOnlyQuerySet)]
    assert len(frozen) > 10
    assert [model for model in frozen if not has_mask(list(model.objects.all()))] == []


@pytest.mark.long
def test_pages_feeds_and_tables_mask_it(made):
    reader = Reader()
    certificate = f"/certificates/{made.certificate.code}/"
    tables = [url for name in TABLES for url in (f"/api/v1/{name}", f"/open-data/{name}.csv")]
    shown = ["/", HISTORY, "/progress/1403/plans/", "/progress/1403/trainings/", "/feed.atom", certificate, *tables]

    Walk(reader, starts=[*shown, "/search/?q=کارت"], of_a_kind=len(TABLES))
    for path in list(reader.masks):
        reader.get(f"/en{path}")

    assert reader.leaks == []
    assert set(shown) - set(reader.masks) == set()


def test_plan_pages_mask_it(made):
    reader = Reader()
    paths = [HISTORY, "/progress/1403/plans/1/", "/api/v1/payments", "/open-data/payments.csv"]
    for path in paths:
        reader.get(path)
    assert reader.leaks == []
    assert reader.masks == paths


@pytest.mark.parametrize("page", ["search:search", "council:decision_list"])
def test_search_finds_nothing_by_it(made, client, page):
    decision = Decision.objects.adopted().get(text=TEXT)
    assert decision.slug in client.get(reverse(page), {"q": "کارت"}).text
    assert decision.slug not in client.get(reverse(page), {"q": PHONE}).text


def test_new_documents_mask_it(made, client):
    texts = {name: text_at(client, f"/en/progress/1403/{name}") for name in DOCUMENTS}
    assert [name for name, text in texts.items() if has_number(text)] == []
    assert MASK in texts["state.xlsx"]
    assert MASK in texts["plans.docx"]


@pytest.mark.usefixtures("cheap_files")
def test_new_annual_report_masks_it(made):
    edition = finalise_annual_report(made)
    assert MASK in edition.document
    assert not has_number(edition.document)
    assert list(history_faults(edition)) == []


@pytest.mark.usefixtures("cheap_files")
def test_earlier_annual_report_keeps_it_and_still_verifies(made):
    with numbers_allowed():
        edition = finalise_annual_report(made)
    assert has_number(build_editions.publish(edition).document)
    assert list(history_faults(edition)) == []


def test_moving_the_data_keeps_it(made, administrator):
    assert has_number(str(list(source_rows(Decision))))
    for model in (Decision, PlanProposal):
        rows = b"".join(table_lines(model, administrator, lambda _count: None)).decode()
        assert has_number(rows)
        assert MASK not in rows
