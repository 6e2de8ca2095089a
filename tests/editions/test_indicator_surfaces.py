"""Pages, staff screens, the API and documents give one verdict and the same values for an indicator."""

import pytest
from django.urls import reverse

from actionplans.models import ActionPlan, Verification
from council.models import ProgramYear
from tests.editions.read_outputs import book_of
from tests.reports.shown import section
from tests.reports.shown import texts as texts_in
from tests.support import build
from tests.support.surfaces import missing, publish_report, text_at

pytestmark = [pytest.mark.django_db, pytest.mark.long, pytest.mark.usefixtures("english")]
END = build.LAST_DAY_1403
# Rising, falling, a limit from 0, and yearly: each indicator's fields and its reading. Each has a plan of its own.
INDICATORS = {
    "Members": ({"unit": "firms", "baseline_value": 4, "target": 12}, 17),
    "Defects": ({"unit": "percent", "baseline_value": 12, "target": 5, "direction": "down"}, 15),
    "Complaints": ({"unit": "cases", "target": 5, "direction": "down"}, 9),
    "Orders": ({"unit": "orders", "target": 10, "is_yearly": True}, 7),
}
# By output, what it says of the four indicators.
NO_DATA = {
    "tile": [
        "No data (from 4; target 12 firms)",
        "No data (from 12; target at most 5 percent)",
        "No data (target at most 5 cases)",
        "No data (target 10 orders)",
    ],
    "summary": [
        "No data (target: 12 firms)",
        "No data (target: at most 5 percent)",
        "No data (target: at most 5 cases)",
        "No data (target: 10 orders)",
    ],
    "table": ["firms 4 12", "percent 12 at most 5", "cases 0 at most 5", "orders 0 10"],
    "admin": ["12 firms No data", "at most 5 percent No data", "at most 5 cases No data", "10 orders No data"],
    "admin table": ["4 12 No data", "12 at most 5 No data", "0 at most 5 No data", "0 10 No data"],
    "workbook": [(None, None)] * 4,
    "count": "No indicator value was verified, so targets are not counted.",
    "verdicts": [],
}
READINGS = {
    "no reading": NO_DATA | {"api": []},
    "returned": NO_DATA | {"api": ["returned"] * 4},
    "reported": {
        "tile": [
            "17 reported, not verified (from 4; target 12 firms)",
            "15 reported, not verified (from 12; target at most 5 percent)",
            "9 reported, not verified (target at most 5 cases)",
            "7 reported, not verified (target 10 orders)",
        ],
        "summary": [
            "Reported 17 (target: 12 firms)",
            "Reported 15 (target: at most 5 percent)",
            "Reported 9 (target: at most 5 cases)",
            "Reported 7 (target: 10 orders)",
        ],
        "table": ["firms 4 12 17", "percent 12 at most 5 15", "cases 0 at most 5 9", "orders 0 10 7"],
        "admin": [
            "firms 17 reported, not",
            "percent 15 reported, not",
            "cases 9 reported, not",
            "orders 7 reported, not",
        ],
        "admin table": [
            "12 17 reported, not",
            "most 5 15 reported, not",
            "most 5 9 reported, not",
            "10 7 reported, not",
        ],
        "workbook": [(17, None), (15, None), (9, None), (7, None)],
        "count": "No indicator value was verified, so targets are not counted.",
        "verdicts": [],
        "api": ["waiting"] * 4,
    },
    "verified": {
        "tile": [
            "17 firms (from 4; target 12) Met",
            "15 percent (from 12; target at most 5) 10 over",
            "9 cases (target at most 5) 4 over",
            "7 orders (target 10) 3 short",
        ],
        "summary": [
            "Members 17 (target: 12 firms)",
            "Defects 15 (target: at most 5 percent)",
            "Complaints 9 (target: at most 5 cases)",
            "Orders 7 (target: 10 orders)",
        ],
        "table": ["firms 4 12 17", "percent 12 at most 5 15", "cases 0 at most 5 9", "orders 0 10 7"],
        "admin": ["17 of 12 firms", "15 of at most 5 percent", "9 of at most 5 cases", "7 of 10 orders"],
        "admin table": ["4 12 17 141.7%", "12 at most 5 15 0%", "0 at most 5 9", "0 10 7 70.0%"],
        "workbook": [(17, 17), (15, 15), (9, 9), (7, 7)],
        "count": "Indicator targets verified as met: 1 of 4.",
        "verdicts": ["Met", "10 over", "4 over", "3 short"],
        "api": ["verified"] * 4,
    },
    "verified, then reported": {
        "tile": [
            "17 firms (from 4; target 12) Last verified 20 March 2025 11 reported, not verified",
            "15 percent (from 12; target at most 5) Last verified 20 March 2025 4 reported, not verified",
            "9 cases (target at most 5) Not reached by 20 March 2025 8 reported, not verified",
            "7 orders (target 10) Last verified 20 March 2025 10 reported, not verified",
        ],
        "summary": [
            "17 (target: 12 firms) Last verified 20 March 2025. 11 reported, not verified",
            "15 (target: at most 5 percent) Last verified 20 March 2025. 4 reported, not verified",
            "9 (target: at most 5 cases) Not reached by 20 March 2025. 8 reported, not verified",
            "7 (target: 10 orders) Last verified 20 March 2025. 10 reported, not verified",
        ],
        "table": ["11 reported, not verified", "4 12 11", "12 at most 5 4", "0 at most 5 8", "0 10 10"],
        "admin": [
            "17 of 12 firms Last verified 20 March 2025. 11 reported, not verified.",
            "9 of at most 5 cases Not reached by 20 March 2025. 8 reported, not verified.",
        ],
        "admin table": ["4 12 17 Last verified 20 March 2025. 11 reported, not verified."],
        "workbook": [(11, 17), (4, 15), (8, 9), (10, 7)],
        "count": "met: 0 of 4; 3 reported, not verified. In all, the last reading of 4 indicators is not verified.",
        "verdicts": ["Not reached by 20 March 2025"],
        "api": ["verified", "waiting"] * 4,
    },
}
NEWER = {"Members": 11, "Defects": 4, "Complaints": 8, "Orders": 10}
HISTORY = [
    "higher is better, baseline 4 Target: 12 firms",
    "lower is better, baseline 12 Target: at most 5 percent",
    "lower is better Target: at most 5 cases",
    "higher is better Target: 10 orders",
]


def build_indicators(state):
    decision = build.adopted_decision(build.agenda_item(build.meeting(state="published", source=build.source())))
    is_verified = state.startswith("verified")
    for title, (fields, value) in INDICATORS.items():
        plan = build.plan(weight=25)
        build.activity(plan, reported=100, verified=100 if is_verified else None, as_of=END)
        indicator = build.indicator(plan, title=title, **fields)
        build.approve(plan, decision)
        if state != "no reading":
            reading = build.reading(indicator, value, END, verified=value if is_verified else None)
        if state == "verified, then reported":
            build.reading(indicator, NEWER[title], END)
        if state == "returned":
            Verification.objects.create(reading=reading, verdict="returned", reason="No list", by=build.user())
    for model in (ProgramYear, ActionPlan):
        model.objects.update(state="closed")
    return ActionPlan.objects.order_by("number")


@pytest.mark.parametrize("state", READINGS)
def test_every_output_shows_indicators_alike(client, facilitator, time_machine, state):
    time_machine.move_to("2025-04-10T09:00Z")
    plans, expected = build_indicators(state), READINGS[state]
    publish_report(facilitator)

    def read(*paths):
        return {path: text_at(client, f"/en/progress/{path}") for path in paths}

    def of_plans(url):
        return {url(plans[0]): " ".join(text_at(client, url(plan)) for plan in plans)}

    achieved = section(client.get("/en/progress/1403/"), "achieved")
    tiles = {"year": achieved.text} | of_plans(lambda plan: f"/en/progress/1403/plans/{plan.number}/")
    history = of_plans(lambda plan: f"/en/progress/1403/plans/{plan.number}/history/")
    annual = read("1403/editions/1/report.pdf", "1403/editions/1/report.docx")
    client.force_login(facilitator)
    documents = annual | read("closing-report.pdf", "closing-report.docx")
    overview = of_plans(lambda plan: reverse("admin:actionplans_actionplan_change", args=[plan.pk]))
    tab = of_plans(lambda plan: reverse("admin:actionplans_plan_indicators", args=[plan.pk]))

    assert missing(expected["tile"], tiles) == []
    assert texts_in(achieved, class_="st") == expected["verdicts"]
    assert len(achieved.all("svg", class_="meter")) == (4 if state.startswith("verified") else 0)
    assert ("Verified" in achieved.text) == state.startswith("verified")
    assert missing(HISTORY, history) == []
    assert missing([*expected["summary"], expected["count"]], documents) == []
    assert missing(expected["table"], annual | read("1403/editions/1/")) == []
    assert missing(expected["admin"], overview) == []
    assert missing(expected["admin table"], tab) == []
    assert [name for name, text in (tiles | documents).items() if "Verified result" in text] == []
    for path in ("state.xlsx", "editions/1/report.xlsx"):
        head, *lines = book_of(client.get(f"/en/progress/1403/{path}").getvalue())["Indicators"].values
        rows = [dict(zip(head, line, strict=True)) for line in lines]
        assert [(row["Reported"], row["Verified"]) for row in rows] == expected["workbook"], path
    assert [row["direction"] for row in client.get("/api/v1/indicators").json()["rows"]] == ["up", "down", "down", "up"]
    assert [row["verdict"] for row in client.get("/api/v1/readings").json()["rows"]] == expected["api"]
