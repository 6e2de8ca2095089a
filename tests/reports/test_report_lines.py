"""What a plan's history prints of each report."""

import pytest

from actionplans.hooks.public_content import VERDICT
from filing.withholding.services import withhold
from tests.reports.build_year import at, day, evidence, small_year
from tests.reports.shown import section, texts
from tests.support import build

pytestmark = pytest.mark.django_db
HISTORY = "/en/progress/1403/plans/2/history/"


@pytest.fixture
def activity():
    return small_year().later


def report(activity, month, percent=75, **fields):
    return build.entry(activity, percent, day(month, 1), recorded_at=at(day(month, 2)), **fields)


def lines(client, entry):
    return texts(section(client.get(HISTORY), f"entry-{entry.pk}"), "p")


def trouble(obstacle, action):
    return {"obstacle": obstacle, "corrective_action": action}


def test_ordinary_report_has_three_lines(client, activity, facilitator, supervisor):
    entry = report(activity, 7, narrative="Two visits.", by=facilitator)
    build.verification(entry, percent=75, by=supervisor, at=at(day(7, 5)))
    evidence(entry, facilitator, caption="Minutes", is_public=True)

    assert lines(client, entry) == [
        "22 September 2024 Reported 75.0% Verified",
        "Two visits.",
        (
            "Evidence: Minutes (PDF · 220 kB) · recorded by facilitator, 23 September 2024 · "
            "reviewed by technical supervisor, 26 September 2024"
        ),
    ]


def test_reasons_and_earlier_verdicts_stay(client, activity, supervisor):
    entry = report(activity, 7, fall_reason="Recounted.")
    build.verification(entry, "returned", by=supervisor, at=at(day(7, 5)), reason="No list.")
    build.verification(entry, percent=70, by=supervisor, at=at(day(7, 6)), reason="One is missing.")

    assert lines(client, entry)[:-1] == [
        "22 September 2024 Reported 75.0% Verified as 70.0%",
        "Reason for the decrease: Recounted.",
        "Reason: One is missing.",
        "Earlier verdict: Returned · reviewed by technical supervisor, 26 September 2024",
        "Reason: No list.",
    ]


def test_verdict_keeps_visit_and_notice(client, activity, supervisor):
    entry, visit = report(activity, 7), build.visit([activity.plan])
    verdict = build.verification(entry, percent=70, by=supervisor, visit=visit, reason="Reza is ill")
    withhold(content=VERDICT, row=verdict, reason="Personal details", by=supervisor)

    row = section(client.get(HISTORY), f"entry-{entry.pk}")

    assert row.one("a").attributes["href"] == f"#visit-{visit.pk}"
    assert row.text.count("Personal details") == 1
    assert "Reza" not in row.text


def test_withdrawal_is_no_review(client, activity, facilitator):
    entry = report(activity, 7)
    build.verification(entry, "returned", by=facilitator, at=at(day(7, 5)), reason="A typo.", is_undo=True)

    assert lines(client, entry)[-1].endswith("withdrawn by facilitator, 26 September 2024")


@pytest.mark.parametrize(
    ("before", "after", "printed", "same"),
    [
        (("Rain", "Wait"), ("Rain", "Wait"), [], " obstacle and corrective action as before"),
        (("Rain", "Wait"), ("Rain", "Move"), ["Corrective action: Move"], " obstacle as before"),
        (("Rain", "Wait"), ("Rain", ""), [], " obstacle as before"),
        (("Rain", ""), ("Rain", ""), [], " obstacle as before"),
        (("Rain", "Wait"), ("Dust", "Wait"), ["Obstacle: Dust", "Corrective action: Wait"], ""),
        (("", "Wait"), ("", "Wait"), ["Corrective action: Wait"], ""),
    ],
)
def test_obstacle_is_printed_when_changed(client, activity, before, after, printed, same):
    report(activity, 7, **trouble(*before))

    head, *notes, _names = lines(client, report(activity, 8, **trouble(*after)))

    assert notes == printed
    assert head.partition("Same")[2] == same


def test_returning_obstacle_is_printed_again(client, activity):
    first = report(activity, 7, obstacle="Rain")
    report(activity, 8)

    assert "Obstacle: Rain" in lines(client, report(activity, 9, obstacle="Rain"))
    assert "Obstacle: Rain" in lines(client, first)


def test_obstacle_is_not_compared_across_omitted_reports(client, activity, supervisor, monkeypatch):
    for module in ("domain.reading.plan_reading", "views.pages.plan.records"):
        monkeypatch.setattr(f"reports.{module}.REPORTS_SHOWN", 2)
    build.verification(report(activity, 7, obstacle="Rain"), percent=75, by=supervisor, at=at(day(7, 5)))
    report(activity, 8, obstacle="Dust")
    third, fourth = report(activity, 9, obstacle="Rain"), report(activity, 10, obstacle="Rain")

    assert "Obstacle: Rain" in lines(client, third)
    assert "Obstacle: Rain" not in lines(client, fourth)


def test_full_list_compares_older_reports_too(client, activity, monkeypatch):
    monkeypatch.setattr("reports.views.pages.plan.records.REPORTS_SHOWN", 1)
    report(activity, 7, obstacle="Rain")

    assert "Obstacle: Rain" not in lines(client, report(activity, 8, obstacle="Rain"))


def test_each_activity_prints_its_obstacle(client, activity):
    report(activity, 7, obstacle="Rain")

    assert "Obstacle: Rain" in lines(client, report(build.activity(activity.plan), 8, obstacle="Rain"))


def test_checksums_share_one_fold(client, activity, facilitator):
    first, second = report(activity, 7), report(activity, 8)
    anchor = f"activity-{activity.number}"
    assert section(client.get(HISTORY), anchor).all("details") == []
    evidence(first, facilitator, sha256="a" * 64)
    evidence(second, facilitator, sha256="b" * 64, is_public=True)

    reports = section(client.get(HISTORY), anchor)

    assert texts(reports.one("details"), "code") == ["b" * 64, "a" * 64]
    assert reports.one("ul").all("code") == []


def test_reading_keeps_its_checksum(client, activity, facilitator):
    indicator = build.indicator(activity.plan)
    reading = build.reading(indicator, 5)
    evidence(None, facilitator, reading=reading)

    assert texts(section(client.get(HISTORY), "indicators"), "code") == ["a" * 64]
