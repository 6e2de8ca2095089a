"""What annual reports say of waiting reports and readings since schema 10, and closing reports since format 5."""

import datetime as dt
import gzip
import json
from decimal import Decimal
from pathlib import Path
from types import SimpleNamespace

import pytest
from jsonschema import validate

from actionplans.models import ActionPlan
from council.models import ProgramYear
from editions.documents.interim.reading import state_document
from editions.domain.closing.document import closing_document
from editions.domain.closing.latest import with_latest
from editions.domain.differences import differences
from editions.domain.document import SCHEMA_9, SCHEMA_15
from editions.domain.document.schemas import schema_15
from editions.domain.progress import status_counts
from editions.domain.todo import tasks_of
from editions.hooks import compared
from editions.models import ClosingReport
from editions.services import begin_edition, freeze_edition, write_note
from tests.editions.build_editions import publish
from tests.support import build
from tests.support.report_outputs import annual_output, closing_output

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "cheap_files")]
DATA = Path(__file__).parents[1] / "data"
JULY = dt.date(2024, 7, 21)
END = build.LAST_DAY_1403
# Of each plan: its weight, its reports, and its indicator's fields, verified value and waiting value.
PLANS = {
    "Cut": (50, [(END, 90, 72), (END, "81.5", None)], {"target": 150, "direction": "down"}, 119, 410),
    "Old": (30, [(JULY, 20, 20), (END, 90, None)], {"target": 40}, 17, 36),
    "Checked": (20, [(END, 100, 96)], {"target": 10}, 12, None),
}
COUNT = (
    "Indicator targets verified as met: 1 of 3; 1 reported, not verified. "
    "In all, the last reading of 2 indicators is not verified."
)


def build_year(*titles, state="closed"):
    decision = build.adopted_decision(build.agenda_item(build.meeting(state="published", source=build.source())))
    for title in titles or PLANS:
        weight, reports, fields, value, waiting = PLANS[title]
        plan = build.plan(weight=100 if titles else weight, title_en=title)
        activity = build.activity(plan, start=dt.date(2024, 3, 21), finish=dt.date(2025, 3, 19))
        for day, reported, verified in reports:
            build.entry(activity, Decimal(reported), day, verified=verified)
        indicator = build.indicator(plan, title_en="Learners", unit_en="people", **fields)
        build.approve(plan, decision)
        build.reading(indicator, value, JULY, verified=value)
        if waiting:
            build.reading(indicator, waiting, END)
    for model in (ProgramYear, ActionPlan):
        model.objects.update(state=state)


def published(*titles):
    build_year(*titles)
    by = build.user()
    edition = begin_edition(year=ProgramYear.objects.get(), by=by)
    for task in tasks_of(edition):
        write_note(edition=edition, kind=task.kind, subject=task.subject, reason="Rain", corrective_action="-", by=by)
    return json.loads(publish(freeze_edition(edition=edition, by=by)).document)


def plain(cell):
    if isinstance(cell, str):
        return cell
    if cell[0] == "bar":
        return ""
    return " ".join(map(plain, cell[1])) if cell[0] in "+j" else cell[-1]


def column(blocks, title):
    """The cells of each column with this title, by the titles of the column before it and of its table's first."""
    found = {}
    for block in blocks:
        if title in block.get("head", ()):
            place = block["head"].index(title)
            rows = [*block["rows"], *filter(None, [block["foot"]])]
            found[block["head"][place - 1], block["head"][0]] = [plain(row[place]) for row in rows]
    return found


def closing_blocks(document):
    return closing_output(document, closing_document(ClosingReport()), "en")


def released(file, name):
    return json.loads(gzip.decompress((DATA / f"annual-reports-{file}.json.gz").read_bytes()))[name]


def test_report_stores_the_latest_figures():
    document = published()

    validate(document, schema_15())
    assert document["schema"] == SCHEMA_15
    assert document["progress"]["latest"] == "86.9500"
    assert [plan["latest"] for plan in document["plans"]] == ["81.5000", "90.0000", "96.0000"]
    assert [plan["activities"][0]["latest"] for plan in document["plans"]] == ["81.5000", "90.0000", "96.0000"]
    assert [plan["headline"]["latest"] for plan in document["plans"]] == ["81.5000", "90.0000", None]
    assert [plan["indicators"][0]["is_waiting"] for plan in document["plans"]] == [True, True, False]


def test_no_report_has_no_latest_figure():
    plan = build.plan()
    build.activity(plan)
    build.approve(plan)

    document = state_document(ProgramYear.objects.get(), END)

    assert document["progress"]["latest"] is None
    assert document["plans"][0]["latest"] is None
    assert document["plans"][0]["activities"][0]["latest"] is None


def test_cover_agrees_with_the_tables():
    cover, *blocks = annual_output("blocks", published(), "en")

    assert cover["tiles"][0] == ["Progress", "61.2%", "of the work verified; 87.0% including unverified reports"]
    assert cover["tiles"][1] == ["Targets met", "1", "of 3; 1 reported, not verified"]
    assert COUNT in str(blocks)
    assert [plain(block["rows"][0][0]) for block in blocks if "Starting value" in block.get("head", ())] == [
        "Learners Last verified 21 July 2024. 410 reported, not verified",
        "Learners Not reached by 21 July 2024. 36 reported, not verified",
        "Learners",
    ]


@pytest.mark.parametrize(
    ("day", "note"),
    [(dt.date(2024, 10, 26), None), (dt.date(2024, 10, 27), "Not reached by 21 July 2024. 25 reported, not verified")],
)
def test_current_value_stands_alone(day, note):
    build_year("Old", state="running")
    build.reading(ActionPlan.objects.get().indicators.get(), 25, dt.date(2024, 8, 21))

    _head, row = annual_output("xlsx", state_document(ProgramYear.objects.get(), day), "en")["Indicators"]

    assert (row[-1] or None) == note


def test_summary_gives_both_figures():
    blocks = annual_output("blocks", published(), "en")

    achieved = next(block for block in blocks if "Result" in block.get("head", ()))

    assert plain(achieved["rows"][1][1]) == (
        "Awaiting verification 72.0% done Last verified 20 March 2025. 81.5% including unverified reports."
    )


def test_no_verdict_means_no_count():
    cover, *blocks = annual_output("blocks", published("Cut"), "en")

    assert [tile[0] for tile in cover["tiles"]] == ["Progress"]
    assert "Targets are not counted until the latest values are verified." in str(blocks)


def test_plan_table_has_the_latest_column():
    blocks = annual_output("blocks", published(), "en")

    assert column(blocks, "Including unverified") == {("Done", "#"): ["81.5%", "90.0%", "", "87.0%"]}


def test_verified_year_has_no_latest_column():
    document = published("Checked")

    assert column(annual_output("blocks", document, "en"), "Including unverified") == {}
    assert "ncluding unverified" not in str(closing_blocks(document))


def test_method_explains_the_latest_figure():
    blocks = annual_output("blocks", published(), "en")

    assert "Including unverified reports" in [block.get("name") for block in blocks]


def test_closing_report_gives_both_figures():
    blocks = closing_blocks(published())

    assert column(blocks, "Including unverified (%)") == {
        ("Verified (%)", "Year"): ["87.0"],
        ("Verified (%)", "Action plan"): ["81.5", "90.0", ""],
    }
    assert "2024/25: 61.2% of the work verified; 87.0% including unverified reports." in str(blocks)
    assert COUNT in str(blocks)
    assert "“Including unverified” takes each newest report" in str(blocks)


def test_closing_report_rereads_schema_9():
    stored = released("c4d5b7cb", "closed")

    text = str(closing_output(stored["document"], stored["closing"] | {"format": 5}, "en"))

    assert "39.4% of the work verified; 79.8% including unverified reports" in text
    assert "8 action plans: 1 almost complete, 2 awaiting verification, 1 not verified" in text
    assert "met: 1 of 8; 3 reported, not verified. In all, the last reading of 6 indicators is not verified." in text
    assert "90.0% reported, not verified" not in text


def test_closing_report_rereads_schema_6():
    document = released("0.5.0", "closed")["document"]
    activity = document["plans"][0]["activities"][0]
    document["plans"] = [document["plans"][0] | {"weight": "100.00", "verified": "40.0000"}]
    waiting = {"weight": "100.00", "verified": "40.0000", "reported": "75.0000", "reported_entry": "newer"}
    document["plans"][0]["activities"] = [activity | waiting]

    blocks = closing_output(document, released("c4d5b7cb", "closed")["closing"] | {"format": 5}, "en")

    assert column(blocks, "Including unverified (%)")["Verified (%)", "Action plan"] == ["75.0"]


@pytest.mark.parametrize(
    ("status", "verified", "waiting", "shown"),
    [("done", 100, 70, "awaiting"), ("behind", 40, 100, "awaiting"), ("behind", 40, 75, "behind")],
)
def test_schema_6_keeps_no_contradicted_verdict(status, verified, waiting, shown):
    document = released("0.5.0", "closed")["document"]
    plan = document["plans"][0]
    shares = {"weight": "100.00", "verified": f"{verified}.0000", "reported": f"{waiting}.0000"}
    activity = plan["activities"][0] | shares | {"reported_entry": "newer"}
    document["plans"] = [plan | shares | {"status": status, "display_status": status, "activities": [activity]}]

    blocks = str(closing_output(document, released("c4d5b7cb", "closed")["closing"] | {"format": 5}, "en"))

    assert status_counts(with_latest(document)) == {shown: 1}
    assert ("Awaiting verification" in blocks) is (shown == "awaiting")
    assert ("one awaits verification" in blocks) is (shown == "awaiting")


def test_compare_rereads_schema_9(client, monkeypatch):
    published()
    stored = released("c4d5b7cb", "closed")["document"]
    monkeypatch.setattr(compared, "json", SimpleNamespace(loads=lambda _text: stored))

    page = client.get("/en/progress/compare/").text

    assert "39.4% of the work verified; 79.8% including unverified reports" in page


@pytest.mark.parametrize("day", [dt.date(2024, 8, 1), END])
@pytest.mark.parametrize("state", ["running", "closed"])
def test_rereading_matches_a_new_report(time_machine, state, day):
    time_machine.move_to("2025-03-20T09:00Z")
    build_year(state=state)
    document = state_document(ProgramYear.objects.get(), day)

    assert with_latest(document | {"schema": SCHEMA_9}) == document | {"schema": SCHEMA_9}


def test_new_fields_are_no_differences():
    old = released("c4d5b7cb", "unverified")["document"]

    assert differences(old, with_latest(old)) == []


def stop_with_waiting_report():
    build_year("Old")
    ActionPlan.objects.update(state="stopped", stopped_by=build.adopted_decision(), stopped_on=END)
    build.entry(ActionPlan.objects.get().activities.get(), 60, END)


def test_stopped_delay_gives_both_figures():
    stop_with_waiting_report()

    blocks = annual_output("blocks", state_document(ProgramYear.objects.get(), END), "en")

    delays = next(block for block in blocks if block.get("head", [])[:2] == ["Action plan", "Done"])
    assert plain(delays["rows"][0][0]).endswith("Last verified 21 July 2024. 60.0% including unverified reports.")


def test_stop_is_named_before_waiting_reports():
    stop_with_waiting_report()

    tasks = tasks_of(begin_edition(year=ProgramYear.objects.get(), by=build.user()))

    assert tasks[-1].text.startswith("Plan 1 was stopped before it was finished.")
