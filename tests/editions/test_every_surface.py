"""Pages, staff screens, badges, pictures, the API and documents give one verdict and the same figures.

For progress, the year has one plan. Of an activity over all 366 days, half is planned by day 183, 18 September 2024.
"""

import csv
import datetime as dt
import re
from decimal import Decimal
from html import unescape
from typing import NamedTuple

import pytest
from django.urls import reverse
from django.utils.html import strip_tags
from lxml import html

from actionplans.domain.progress.figures import default_day
from actionplans.domain.progress.status_legend import legend
from actionplans.models import ActionPlan, Verification
from council.models import Meeting, ProgramYear
from editions.documents.interim.reading import state_document
from editions.documents.interim.words import sentences
from editions.documents.outputs.reader import Reader
from editions.domain.todo import tasks_of
from editions.services import begin_edition, freeze_edition, write_note
from reports.documents.pictures import picture_data
from reports.domain.figures_at_a_glance import plan_glance, year_glance
from tests.editions.build_editions import publish
from tests.editions.read_outputs import book_of, words_of
from tests.reports.shown import section
from tests.reports.shown import texts as texts_in
from tests.support import build
from tests.support.word_text import Word

pytestmark = [pytest.mark.django_db, pytest.mark.long, pytest.mark.usefixtures("english")]
HALF, END = dt.date(2024, 9, 18), dt.date(2025, 3, 20)
# The report's date and verified figure; what the year and the plan must say; the API's status.
CASES = {
    "at risk": (HALF, 35, ["At risk", "35.0% done", "50.0% expected", "18 September"], None, "at_risk"),
    "undated": (HALF, 35, ["35.0%", "of the work done", "18 September"], ["In progress", "35.0% done"], "on_track"),
    "unverified": (HALF, None, ["87.0%", "not verified", "18 September"], None, "not_started"),
    "closed": (END, 85, ["85.0%", "of the work done", "20 March"], ["Mostly done", "85.0% done"], "at_risk"),
}


def text_at(client, url):
    response = client.get(url)
    assert response.status_code == 200, url
    content, kind = response.getvalue(), url.rpartition(".")[2]
    if kind == "xlsx":
        return str([list(sheet.values) for sheet in book_of(content)])
    if kind in ("pdf", "docx"):
        return words_of(content) if kind == "pdf" else Word(content).text()
    return unescape(strip_tags(content.decode()))


def missing(phrases, surfaces):
    texts = {name: re.sub(r"\s", "", str(text)) for name, text in surfaces.items()}
    return [(name, phrase) for name, text in texts.items() for phrase in phrases if phrase.replace(" ", "") not in text]


def publish_report(by):
    """Return the kinds of note that it asked for."""
    edition = begin_edition(year=ProgramYear.objects.get(), by=by)
    tasks = tasks_of(edition)
    for task in tasks:
        write_note(
            edition=edition, kind=task.kind, subject=task.subject, reason="Rain", corrective_action="Wait", by=by
        )
    publish(freeze_edition(edition=edition, by=by))
    return [task.kind for task in tasks]


@pytest.mark.parametrize("name", CASES)
def test_every_surface_gives_one_headline(client, facilitator, time_machine, name):
    day, verified, of_year, of_plan, api_status = CASES[name]
    time_machine.move_to(dt.datetime.combine(day + dt.timedelta(days=20), dt.time(9), dt.UTC))
    plan, meeting = build.plan(), build.meeting(state=Meeting.State.PUBLISHED, source=build.source())
    dates = {} if name == "undated" else {"start": dt.date(2024, 3, 21), "finish": dt.date(2025, 3, 19)}
    build.activity(plan, reported=87, verified=verified, as_of=day, **dates)
    build.approve(plan, build.adopted_decision(build.agenda_item(meeting)))
    for model in (ProgramYear, ActionPlan):
        model.objects.update(state="closed" if day == END else "running")
    publish_report(facilitator)

    def read(*paths):
        return {path: text_at(client, f"/en/progress/{path}") for path in paths}

    annual = read(*(f"1403/editions/1/{file}" for file in ("", "report.pdf", "report.docx", "report.xlsx")))
    years = read("1403/", "1403/badge.svg", "1403/state.pdf", "1403/state.docx", "1403/state.xlsx") | annual
    years |= {"home": text_at(client, "/en/"), "picture": picture_data(year_glance(1403))}
    plans = read("1403/plans/1/", "1403/plans/1/badge.svg") | annual | {"picture": picture_data(plan_glance(1403, 1))}
    _year, api = client.get("/api/v1/progress", {"year": 1403}).json()["rows"]
    client.force_login(facilitator)
    years |= read("closing-report.pdf", "closing-report.docx")
    if day != END:
        years["dashboard"] = text_at(client, reverse("admin:index"))
    plans["admin"] = text_at(client, reverse("admin:actionplans_actionplan_change", args=[plan.pk]))

    assert missing(of_year, years) == []
    assert missing(of_plan or of_year, plans) == []
    assert api["status"] == api_status
    assert Decimal(api["verified"] or 0) == (verified or 0)


class State(NamedTuple):
    """The first activity is due on 21 June, and the second runs from then to 18 September, unless they are undated."""

    reports: tuple  # of each activity: its date, the reported and the verified figure
    while_open: str
    once_closed: str
    fell_short: bool = False
    is_dated: bool = True


JUNE, JULY, WINTER = dt.date(2024, 6, 21), dt.date(2024, 7, 21), dt.date(2025, 1, 15)
NO_FINAL = "No verified final report"
STATES = {
    "undated": State(((WINTER, 9, 9), (WINTER, 9, 9)), "In progress", NO_FINAL, is_dated=False),
    "unverified": State(((JUNE, 100, None), (HALF, 100, None)), "not verified", "not verified"),
    "unverified and short": State(
        ((JUNE, 100, None), (HALF, 40, None)), "not verified", "not verified", fell_short=True
    ),
    "partly verified": State(((JUNE, 100, 100), (HALF, 100, None)), "Awaiting verification", NO_FINAL),
    "abandoned": State(((JUNE, 100, 100), (JULY, 20, 20)), "Update overdue", NO_FINAL, fell_short=True),
    "stopped": State(((JUNE, 100, 100), (JULY, 20, 20)), "Stopped", "Stopped", fell_short=True),
}
TODAY = {"running": "2025-01-20T09:00Z", "ended": "2025-04-10T09:00Z", "closed": "2025-04-10T09:00Z"}
VERDICTS = "[Oo]n track|[Aa]t risk|Behind plan|[Nn]ot started"
OVERDUE = r"Overdue by|days overdue|Update overdue|(is|are) overdue|past (its|their) deadline"
DELAYS = "What fell behind|Delays, causes|Delays and their causes|Plan 1, “"
EVEN_PACE = r"83\.[89]"  # 307 of 366 days, on 20 January


def build_state(name, stage):
    state, plan = STATES[name], build.plan()
    spans = [{"finish": JUNE}, {"start": JUNE + dt.timedelta(days=1), "finish": HALF}] if state.is_dated else [{}, {}]
    for span, (day, reported, verified) in zip(spans, state.reports, strict=True):
        activity = build.activity(plan, Decimal(50), **span)
        build.entry(activity, 0, build.APPROVAL_DAY, obstacle="Snow", corrective_action="Dig", verified=verified and 0)
        build.entry(activity, reported, day, verified=verified)
    decision = build.adopted_decision(build.agenda_item(build.meeting(state="published", source=build.source())))
    build.approve(plan, decision)
    for model in (ProgramYear, ActionPlan):
        model.objects.update(state="closed" if stage == "closed" else "running")
    if name == "stopped":
        ActionPlan.objects.update(state="stopped", stopped_by=decision, stopped_on=dt.date(2024, 8, 1))
    return plan


def without_method(text):
    """The method names every verdict."""
    squeezed = re.sub(r"\s", "", str(text))
    for term, meaning in legend(2, is_final=False) + legend(2, is_final=True):
        squeezed = squeezed.replace(re.sub(r"\s", "", f"{term}:{meaning}"), "")
    return squeezed.rpartition("Howthesefiguresarecalculated")[0] or squeezed


def saying(pattern, texts):
    return [name for name, text in texts.items() if re.search(pattern.replace(" ", ""), text)]


def read_outputs(client, facilitator, plan):
    """Every text that speaks of progress, and the plan's and its activities' rows in every download."""
    year, reports = ProgramYear.objects.get(), ("state", "editions/1/report")
    pages = ["", "plans/", "plans/1/", "plans/1/history/", "badge.svg", "plans/1/badge.svg", "editions/1/", "feed.atom"]
    files = [f"{report}.{kind}" for report in reports for kind in ("pdf", "docx")]
    texts = {path: text_at(client, f"/en/progress/1403/{path}") for path in pages + files}
    texts |= {url: text_at(client, url) for url in ("/en/", "/en/progress/", "/en/progress/compare/")}
    texts |= {"year picture": picture_data(year_glance(1403)), "plan picture": picture_data(plan_glance(1403, 1))}
    texts["minutes"] = sentences(Reader(state_document(year, default_day(year)), "en"))
    rows = {}
    for path in ("report.csv", "editions/1/report.csv"):
        content = client.get(f"/en/progress/1403/{path}").getvalue().decode("utf-8-sig")
        texts[path], rows[path] = content.partition("\n")[2], list(csv.DictReader(content.splitlines()))[-3:]
    for path in (f"{report}.xlsx" for report in reports):
        book = book_of(client.get(f"/en/progress/1403/{path}").getvalue())
        sheets = [list(book[name].values) for name in ("Action plans", "Activities")]
        texts[path] = str([list(sheet.values)[1:] for sheet in book])
        rows[path] = [dict(zip(head, row, strict=True)) for head, *lines in sheets for row in lines]
    client.force_login(facilitator)
    texts |= {kind: text_at(client, f"/en/progress/closing-report.{kind}") for kind in ("pdf", "docx")}
    texts["admin"] = text_at(client, reverse("admin:actionplans_actionplan_change", args=[plan.pk]))
    texts["dashboard"] = text_at(client, reverse("admin:index"))
    listing = html.fromstring(client.get(reverse("admin:actionplans_actionplan_changelist")).text)
    texts["admin list"] = listing.get_element_by_id("result_list").text_content()
    return {name: without_method(text) for name, text in texts.items()}, rows


@pytest.mark.parametrize("stage", TODAY)
@pytest.mark.parametrize("name", STATES)
def test_no_output_says_more_than_the_headline(client, facilitator, time_machine, name, stage):
    time_machine.move_to(TODAY[stage])
    state, plan = STATES[name], build_state(name, stage)
    label = state.once_closed if stage == "closed" else state.while_open
    fell_short = state.fell_short or (stage == "closed" and not state.is_dated)
    notes = publish_report(facilitator)

    texts, downloads = read_outputs(client, facilitator, plan)

    reports = [f"{report}.{kind}" for report in ("state", "editions/1/report") for kind in ("pdf", "docx")]
    assert set(saying(label, texts)) >= {"", "plans/1/", "plans/1/badge.svg", "editions/1/", "admin", *reports}
    assert saying(VERDICTS, texts) == []
    assert name == "stopped" or saying("[Bb]ehind schedule", texts) == []  # a stopped plan's year is
    assert state.is_dated or saying(EVEN_PACE, texts) == []
    assert state.fell_short or saying(OVERDUE, texts) == []
    assert ("behind" in notes) == fell_short
    assert set(saying(DELAYS, texts)) == ({"plans/", "editions/1/", "minutes", *reports} if fell_short else set())
    for path, (row, *activities) in downloads.items():
        assert label in row["Progress"], path
        assert (row["Status"] or "") == ("Stopped" if name == "stopped" else ""), path
        assert bool(row.get("Variance in points")) == (name == "stopped" and path != "report.csv"), path
        assert [bool(one["Planned percent"]) for one in (row, *activities)] == [state.is_dated] * 3, path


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
}
HISTORY = [
    "higher is better, baseline 4 Target: 12 firms",
    "lower is better, baseline 12 Target: at most 5 percent",
    "lower is better Target: at most 5 cases",
    "higher is better Target: 10 orders",
]


def build_indicators(state):
    decision = build.adopted_decision(build.agenda_item(build.meeting(state="published", source=build.source())))
    for title, (fields, value) in INDICATORS.items():
        plan = build.plan(weight=25)
        build.activity(plan, reported=100, verified=100 if state == "verified" else None, as_of=END)
        indicator = build.indicator(plan, title=title, **fields)
        build.approve(plan, decision)
        if state != "no reading":
            reading = build.reading(indicator, value, END, verified=value if state == "verified" else None)
        if state == "returned":
            Verification.objects.create(reading=reading, verdict="returned", reason="No list", by=build.user())
    for model in (ProgramYear, ActionPlan):
        model.objects.update(state="closed")
    return ActionPlan.objects.order_by("number")


@pytest.mark.parametrize("state", READINGS)
def test_every_output_shows_indicators_alike(client, facilitator, time_machine, state):
    time_machine.move_to(TODAY["closed"])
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
    assert len(achieved.all("svg", class_="meter")) == len(expected["verdicts"])
    assert ("Verified" in achieved.text) == (state == "verified")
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
