"""A status, a role and a choice read the same on a page and in its downloads."""

import csv
import datetime as dt
from io import BytesIO

import pytest
from django.urls import reverse
from django.utils import translation
from lxml import html
from openpyxl import load_workbook

from council.models import Cluster, Seat
from tests.council.build_minutes import rich_meeting
from tests.spreadsheets.importers import Wizard
from tests.support import build
from tests.support.released_files import word_text
from tests.trainings import build_trainings

pytestmark = pytest.mark.django_db


def read_page(client, name, *args, query=None):
    """In lower case, since a page capitalises a label that stands alone."""
    response = client.get(reverse(name, args=args), query)
    assert response.status_code == 200
    return html.fromstring(response.text).find(".//main").text_content().lower()


def read_cells(client, name, *args, query=None):
    content = client.get(reverse(name, args=args), query).getvalue()
    if content.startswith(b"PK"):
        rows = [row for sheet in load_workbook(BytesIO(content)) for row in sheet.values]
    else:
        rows = csv.reader(content.decode("utf-8-sig").splitlines())
    return {cell for row in rows for cell in row}


@pytest.mark.parametrize(("language", "status"), [("en", "Behind schedule"), ("fa", "عقب‌تر از برنامه")])
def test_plan_status(staff_client, language, status):
    plan = build.plan()
    build.activity(plan, finish=dt.date(2024, 10, 21), verified=5, as_of=dt.date(2024, 9, 21))
    build.approve(plan)
    day = {"as_of": "1403-06-31"}

    with translation.override(language):
        page = html.fromstring(staff_client.get(reverse("reports:year_plans", args=[1403]), day).text)
        assert page.find_class("lead")[0].text.strip().startswith(f"{status}:")
        assert status in read_cells(staff_client, "reports:year_csv", 1403, query=day)
        assert status in read_cells(staff_client, "editions:state_workbook", 1403, query=day)


@pytest.mark.parametrize(("language", "status"), [("en", "offer expired"), ("fa", "پایان مهلت تأیید")])
def test_enrolment_status(staff_client, language, status):
    course = build_trainings.course()
    build_trainings.enrolment(course, state="lapsed")

    with translation.override(language):
        assert status in read_page(staff_client, "admin:trainings_course_desk", course.pk)
        assert status in read_cells(staff_client, "admin:trainings_course_export", course.pk, "xlsx")


@pytest.mark.parametrize("language", ["en", "fa"])
@pytest.mark.parametrize("names", [{}, {"2020-01-01": {"verifier": "بازرس", "verifier_en": "inspector"}}])
def test_template_offers_the_forms_roles(staff_client, language, names):
    build.cluster()
    Cluster.objects.update(governance_names=names)

    with translation.override(language):
        form = html.fromstring(staff_client.get(reverse("admin:council_seat_add")).text)
        offered = read_cells(staff_client, "admin:council_seat_blank")

    shown = set(form.xpath("//select[@name='role']/option[@value!='']/text()"))
    assert len(shown) == len(Seat.Role)
    assert shown <= offered


def test_import_reads_a_renamed_role(staff_client):
    build.cluster(governance_names={"2020-01-01": {"verifier": "بازرس", "verifier_en": "inspector"}})
    rows = [["Name", "Role", "Voting", "From"], ["Sara Karimi", "inspector", "no", "1403/01/01"]]

    assert Wizard(staff_client, "seats", rows).accept() == [("Sara Karimi", "supervisor", False)]


def test_minutes_give_the_pages_role(client, english):
    meeting = rich_meeting()
    role = "secretary (facilitator)"

    minutes = client.get(reverse("council:minutes_word", args=[meeting.key])).getvalue()

    assert role in read_page(client, "council:composition")
    assert role in " ".join(word_text(minutes))


def test_final_minutes_keep_their_title(client, english, monkeypatch):
    monkeypatch.setattr("council.domain.minutes.canonical.FORMAT", 5)
    meeting = rich_meeting()

    page = read_page(client, "council:meeting_detail", meeting.key)
    minutes = " ".join(word_text(client.get(reverse("council:minutes_word", args=[meeting.key])).getvalue()))

    for text in (page, minutes):
        assert "secretary (cluster development agent)" in text
        assert "secretary (facilitator)" not in text


def test_indicator_direction(staff_client):
    plan = build.plan()
    build.indicator(plan, direction="down")
    choice = "هرچه کمتر، بهتر"

    assert choice in read_page(staff_client, "admin:actionplans_edit", plan.pk)
    assert choice in read_cells(staff_client, "admin:actionplans_blank", query={"year": 1403})
