"""What an edition shows of a figure: a hundred is complete, and a sum of no records is unknown."""

from django.utils import translation
from django.utils.html import strip_tags

from editions.documents.outputs.pdf import report_data
from editions.documents.outputs.reader import Reader
from editions.documents.outputs.tables.summary import summary
from editions.views.public.content import content
from reports.domain.wording.words import Words
from tests.editions import build_document as build_here


def test_a_plan_short_of_complete_is_nowhere_a_hundred():
    """By itself −0.04 would be shown as 0.0, beside 100.0 and 100.0."""
    document = build_here.document()
    figures = {"planned": "100.0000", "reported": "100.0000", "verified": "99.9600"}
    document["progress"] |= figures
    document["plans"][0] |= figures | {"variance": "-0.0400", "status": "at_risk"}
    with translation.override("en"):
        page = content(document, Words())
        report = report_data(Reader(document, "en"), "a" * 64, "")
    head, *rows = (
        [cell[1] if isinstance(cell, list) else cell for cell in row]
        for block in report["blocks"]
        if "Variance" in block.get("head", [])
        for row in (block["head"], *block["rows"])
    )

    assert (page["hero"]["verified"], page["hero"]["gap"]) == ("99.9", "0.1 points behind schedule")
    assert strip_tags(page["plans"][0]["variance"]) == strip_tags(page["behind"][0]["variance"]) == "−0.1"
    assert rows[0][head.index("Planned") :] == ["100.0", "100.0", "99.9", "−0.1"]
    assert report["cover"]["tiles"][0][1] == "99.9%"


def test_a_sum_of_no_records_is_unknown_and_not_zero():
    """An erratum may correct a number of people whose courses the portal never held."""
    document = build_here.nearly_empty()
    with translation.override("en"):
        reader = Reader(document, "en")
        tiles = {name: (value, text) for name, value, text in report_data(reader, "a" * 64, "")["cover"]["tiles"]}
        cells = {(part, what): value for part, what, (_kind, value) in summary(reader).rows}

    unknown = "not recorded here"
    assert tiles["People trained"] == tiles["Amount paid"] == ("—", unknown)
    assert [
        cells[what] for what in (("Trainings", "People trained"), ("Money, in rials", "Paid"), ("Gaps", "Gaps closed"))
    ] == [unknown] * 3
    document["trainings"] = build_here.document()["trainings"]
    document["trainings"]["sums"]["trained"] = 0
    with translation.override("en"):
        assert ["People trained", "0", "in 11 courses"] in report_data(reader, "a" * 64, "")["cover"]["tiles"]
