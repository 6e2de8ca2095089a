"""The chart and the statuses of a new report."""

from types import SimpleNamespace

from django.utils.translation import override

from editions.documents.outputs.report import drawing
from editions.domain.labels import status_label
from reports.domain.wording.words import Words


def document(as_of):
    series = [{"day": "2024-09-21", "planned": "50", "reported": "40", "verified": "30"}]
    return {
        "edition": {"as_of": as_of},
        "year": {"year": 1403, "start": "2024-03-20", "end": "2025-03-20"},
        "progress": {"series": series},
    }


def curve(language):
    reader = SimpleNamespace(
        document=document("2024-09-21"), words=Words(language), has_headlines=False, is_unverified=False
    )
    with override(language):
        return drawing.curve(reader)


def test_the_curve_runs_left_to_right_in_both_languages():
    persian, english = curve("fa"), curve("en")

    assert [line["points"] for line in persian["lines"]] == [line["points"] for line in english["lines"]]
    assert persian["months"][0]["at"] < persian["months"][-1]["at"]
    assert [chart["months"][0]["name"] for chart in (persian, english)] == ["فروردین", "19 Apr"]


def test_nothing_is_on_track_in_a_report_on_the_whole_year():
    with override("en"):
        labels = [status_label(document(day), "on_track") for day in ("2025-03-19", "2025-03-20")]

    assert labels == ["On track", "Almost complete"]
