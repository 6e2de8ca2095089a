"""The Word file of an edition: the figures of its document, as a copy to edit that is none of the edition's files."""

import re

import pytest
from django.utils import translation

from editions.documents.outputs.word import report_word
from editions.domain.document import SCHEMA_4, SCHEMA_5
from tests.editions import build_document as build_here
from tests.editions.read_outputs import MARKUP, SHARES, in_billions, in_order, moved, shown
from tests.editions.rows import published
from tests.editions.test_outputs import line
from tests.reports.build_year import small_year
from tests.support.word_text import Word


def drawn(document, language="en"):
    _text, sha256 = build_here.frozen(document)
    with translation.override(language):
        return Word(report_word(document, sha256, language))


@pytest.mark.parametrize("change", [lambda document: document, moved])
def test_the_figures_are_those_of_the_document(change):
    document = change(build_here.document(schema=SCHEMA_5))
    printed = re.sub(r"\s+", "", drawn(document).text())

    plans, money = document["plans"], document["money"]
    assert plans
    lines = [line(plan, "variance") for plan in plans]
    lines += [line(activity) for plan in plans for activity in plan["activities"]]
    lines += ["".join(in_billions(row)) for row in money["lines"]]
    lines += ["".join(shown(row[kind]) for kind in SHARES) for row in document["progress"]["series"]]
    lines += ["Total" + "".join(in_billions(money["total"]))]
    lines += [f"Verifiedprogress{shown(document['progress']['verified'])}%planned"]
    lines += [f"{document['findings']['closed']}of{document['findings']['addressed']}gapsareclosed."]
    assert [line for line in lines if line not in printed] == []


def test_the_copy_of_an_older_report_keeps_its_order_and_exact_amounts():
    document = build_here.document(schema=SCHEMA_4)
    row = next(row for row in document["firms"]["sizes"] if row["sums"])
    row["sums"] = row["sums"] | {"exports": 0, "local_sales": 7_654_321}

    text = drawn(document).text()

    parts = ["Progress curve", "Action plans", "@2024", "Pledged", "1,510,000,001", "2,120,000,005", "92,260,000,000"]
    assert in_order(text, [*parts, "a 0 for exports or sales"]) is None
    assert ("\n0\n7,654,321\n" in text, "The year in brief" in text) == (True, False)


def test_it_says_that_it_is_a_copy_and_where_the_edition_stands():
    document = build_here.document()
    word = drawn(document)

    assert word.text().split("\n")[0] == "Annual report 1403 (March 2024 – March 2025), version 2 Sample"
    assert "This report contains sample data, not real figures." in word.text()
    assert "It is not the final report. When quoting" in word.text()
    assert build_here.frozen(document)[1] in word.text()
    assert word.text().split("\n")[-3:] == [
        "This is an editable copy, not the final annual report. The final report is here:",
        "https://portal.example/en/progress/1403/editions/2/",
        "Page 1 / 1",
    ]


def test_the_persian_file_runs_from_right_to_left_and_its_headings_are_styles():
    word = drawn(build_here.document(), "fa")

    assert word.wrong_directions() == []
    headings = [name for name, _text in word.headings()]
    assert headings[0] == "Title"
    assert {"Heading 1", "Heading 2"} == set(headings[1:])


def test_charts_are_pictures_with_words_for_who_does_not_see_them():
    pictures = drawn(build_here.document()).each("wp:docPr")

    assert [picture.get("descr").split(",")[0] for picture in pictures] == [
        "Planned 91.2%",
        "Plan timeline: each plan’s start and end dates and verified share",
    ]


def test_a_year_without_plans_and_a_text_like_markup_have_their_file():
    assert "This report contains no plans in force." in drawn(build_here.nearly_empty()).text()
    document = build_here.document()
    document["plans"][0]["title"] = {"fa": MARKUP, "en": MARKUP}
    assert MARKUP in drawn(document).text()


@pytest.mark.django_db
def test_it_stands_beside_the_pdf_and_is_drawn_once_for_who_keeps_it(client, django_assert_num_queries):
    made = small_year()
    published(made.one.year, 2, made.decision)
    address = "/en/progress/1403/editions/2/"
    files = [(file["format"], file["url"]) for file in client.get(address).context["files"]]
    assert files[:2] == [("PDF", f"{address}report.pdf"), ("DOCX", f"{address}report.docx")]

    with django_assert_num_queries(2):
        response = client.get(f"{address}report.docx")
    assert response.headers["Content-Disposition"] == 'attachment; filename="1403-edition-2-en.docx"'
    assert "Plan one" in Word(response.content).text()
    again = client.get(f"{address}report.docx", headers={"If-None-Match": response.headers["ETag"]})
    assert (again.status_code, client.get("/progress/1403/editions/9/report.docx").status_code) == (304, 404)
