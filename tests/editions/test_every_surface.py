"""Pages, staff screens, badges, pictures, the API and documents give one verdict and the same figures.

The year has one plan with one activity over all its 366 days, so half of it is planned by day 183, 18 September 2024.
"""

import datetime as dt
import re
from decimal import Decimal
from html import unescape

import pytest
from django.urls import reverse
from django.utils.html import strip_tags

from actionplans.models import ActionPlan
from council.models import Meeting, ProgramYear
from editions.domain.todo import tasks_of
from editions.services import begin_edition, freeze_edition, write_note
from reports.documents.pictures import picture_data
from reports.domain.figures_at_a_glance import plan_glance, year_glance
from tests.editions.build_editions import publish
from tests.editions.read_outputs import book_of, words_of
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
    edition = begin_edition(year=ProgramYear.objects.get(), by=by)
    for task in tasks_of(edition):
        write_note(
            edition=edition, kind=task.kind, subject=task.subject, reason="Rain", corrective_action="Wait", by=by
        )
    publish(freeze_edition(edition=edition, by=by))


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
