"""The annual report's order and words, and what schema 5 adds."""

import json
from io import BytesIO
from zipfile import ZipFile

import pytest
from django.utils import translation
from pypdf import PdfReader

from actionplans.models import BaselineTarget, Verification
from council.models import Cluster
from editions.documents.interim.reading import state_document
from editions.documents.outputs.pdf import report_data, report_pdf
from editions.documents.outputs.reader import Reader
from editions.documents.outputs.report.cover import people_tiles
from editions.documents.outputs.report.findings import findings, year_cards
from editions.documents.outputs.tables.summary import summary
from editions.documents.outputs.word import report_word
from editions.domain.differences import differences
from editions.domain.document import SCHEMA_4, SCHEMA_5
from editions.domain.document.results import stored_results
from editions.views.public.facts import facts
from reports.domain.wording.words import Words
from tests.editions import build_document
from tests.editions.read_outputs import in_order
from tests.editions.rows import published
from tests.editions.test_schema import LATEST
from tests.reports.build_results import index
from tests.reports.build_year import small_year
from tests.support import build
from tests.support.word_text import Word

HASH = "a" * 64
CHAPTERS = ["The year in brief", "What changed for firms", "Action plans", "The year in detail", "Appendix"]


@pytest.fixture(autouse=True)
def in_english():
    with translation.override("en"):
        yield


def cover(document):
    return report_data(Reader(document, "en"), HASH, "")["cover"]


def test_the_summary_takes_two_pages_however_much_was_typed_and_keys_wait_for_the_appendix():
    document = build_document.document()
    late = document["plans"][0] | {"title": {"fa": "", "en": "A long title " * 15}}
    document["plans"] += [late | {"number": number} for number in range(3, 9)]
    document["notes"][0]["reason"] = "A long reason. " * 30

    pages = [page.extract_text() for page in PdfReader(BytesIO(report_pdf(document, HASH, "", "en"))).pages]

    assert (
        in_order(pages[1], ["What was achieved", "What fell behind", "In all, seven plans", "Money", "Total"]) is None
    )
    assert "Variance" in pages[3]
    body, _heading, appendix = "".join(pages).rpartition("Appendix")
    assert [(text in body, text in appendix) for text in ("@2024", HASH, "Progress by month")] == [(False, True)] * 3


def test_the_word_file_has_the_same_order_and_no_compatibility_mode():
    content = report_word(build_document.document(schema=SCHEMA_5), HASH, "en")

    assert [text for style, text in Word(content).headings() if style == "Heading 1"] == CHAPTERS
    settings = ZipFile(BytesIO(content)).read("word/settings.xml").decode()
    assert 'w:val="15"' in settings.partition('"compatibilityMode"')[2].partition(">")[0]


def test_the_cover_of_a_finished_year_uses_the_final_words():
    document = build_document.document()
    document["progress"]["plans_by_status"] = {"on_track": 1, "at_risk": 1}

    assert cover(document)["summary"].endswith("one is almost complete and one fell short.")


def test_a_year_without_a_verification_does_not_read_as_zero():
    document = build_document.document()
    document["progress"]["verified"] = "0.0000"
    for plan in document["plans"]:
        plan["verified"] = None

    found = cover(document)

    assert (found["summary"].startswith("Nothing had been verified"), found["tiles"][0][1]) == (True, "—")


def test_a_new_schema_alone_is_no_difference_and_names_no_withheld_row():
    old, new = build_document.document(), build_document.document()
    old["firms"]["total"]["exports"] = 0
    for sums in filter(None, [new["firms"]["total"], *(row["sums"] for row in new["firms"]["sizes"])]):
        sums["exports"] = None
    new["year"]["is_network"] = False

    assert differences(old, new | {"governance": {"body": ""}, "earlier_years": [{"year": 1402}]}) == []


@pytest.mark.django_db
@pytest.mark.parametrize("schema", [SCHEMA_4, SCHEMA_5])
def test_only_the_page_of_an_older_report_warns_of_zeros(client, monkeypatch, schema):
    monkeypatch.setattr("editions.domain.document.building.SCHEMA_15", schema)
    made = small_year()
    published(made.one.year, 2, made.decision)

    assert ("a 0 for exports or sales" in client.get("/en/progress/1403/editions/2/").text) == (schema == SCHEMA_4)


@pytest.mark.django_db
def test_a_report_keeps_the_names_of_its_own_day(client, supervisor):
    made = small_year()
    supervisor.groups.get().user_set.add(*Verification.objects.values_list("by", flat=True))
    names = {"verifier": "بازرس", "verifier_en": "inspector"}
    Cluster.objects.update(governance_names={"2025-01-01": names})
    published(made.one.year, 2, made.decision)
    Cluster.objects.update(governance_names={"2025-01-01": names | {"verifier_en": "auditor"}})

    text = Word(client.get("/en/progress/1403/editions/2/report.docx").content).text()

    assert ("inspector" in text, "auditor" in text, "supervisor" in text) == (True, False, False)


@pytest.mark.django_db
def test_a_retired_indicator_is_marked_and_is_no_missed_target():
    made = small_year()
    baseline = made.one.baselines.get()
    BaselineTarget.objects.create(baseline=baseline, indicator=build.indicator(made.one), target=40)
    activities = list(baseline.activities.all())
    baseline.pk, baseline.version = None, 2
    baseline.decision = build.adopted_decision(build.agenda_item(made.meeting))
    baseline.save()
    for row in activities:
        row.pk, row.baseline = None, baseline
        row.save()

    document = state_document(made.one.year, made.one.year.end)

    assert [(row["target"], row["is_retired"]) for row in document["plans"][0]["indicators"]] == [("40.00", True)]
    printed = json.dumps(report_data(Reader(document, "en"), HASH, ""), default=str)
    assert ("No longer measured" in printed, "Indicator targets" in printed) == (True, False)


@pytest.mark.django_db
def test_a_real_report_leaves_out_earlier_years_of_sample_data():
    year = small_year().one.year
    index(1401, 100, is_sample=True)
    index(1402, 140)

    assert [row["year"] for row in state_document(year, year.end)["earlier_years"]] == [1402]


@pytest.mark.parametrize(("earlier", "kind"), [(None, "words"), (20, "finding")])
def test_a_chart_needs_two_years_with_data(earlier, kind):
    rows = [{"year": year, "total": None, "trained": count} for year, count in ((1402, earlier), (1403, 30))]
    results = stored_results(rows)

    assert [block["kind"] for block in findings(results, year_cards(results, as_released=False))] == [kind]


@pytest.mark.django_db
def test_sums_without_records_are_stored_as_null_and_never_shown_as_zero():
    year = build.year()
    document = state_document(year, year.end)
    older = json.loads(json.dumps(document))

    for part, name in (("money", "total"), ("trainings", "sums"), ("trainings", "grades")):
        assert set(document[part][name].values()) == {None}
        LATEST.evolve(schema=LATEST.schema["properties"][part]).validate(document[part])
        older[part][name] = dict.fromkeys(older[part][name], 0)
    rows = summary(Reader(document, "en")).rows
    assert rows
    assert {cell[1] for part, _name, cell in rows if part in ("Money, in rials", "Trainings")} == set()
    assert cover(document)["tiles"] == []
    assert differences(older, document) == []


def test_a_gap_names_only_the_plans_of_the_reports_year():
    document = build_document.document(schema=SCHEMA_5)
    document["findings"]["gaps"][0]["plans"] = ["1402/7", "1403/1", "1404/7"]

    assert [plan["anchor"] for plan in facts(document, Words())["gaps"]["rows"][0]["plans"]] == ["plan-1"]
    assert "1402/7" not in str(report_data(Reader(document, "en"), HASH, "")["blocks"])


def test_cover_writes_percentages_as_the_pages_do():
    old, new = (cover(build_document.document(schema=schema))["tiles"] for schema in (SCHEMA_4, SCHEMA_5))

    assert old == new
    assert new[0][:2] == ["Verified progress", "63.5%"]


@pytest.mark.parametrize("schema", [5, 6])
def test_one_course_is_singular(schema):
    found = build_document.document()
    found["schema"] = f"{found['schema'].rpartition('/')[0]}/{schema}"
    found["trainings"]["sums"]["courses"] = 1

    with translation.override("en"):
        assert next(people_tiles(Reader(found, "en")))[2] == "in 1 course"
