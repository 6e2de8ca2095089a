"""Evidence shown as photos on the pages of a plan and a year."""

import datetime as dt
import io

import pytest
from django.test import Client
from django.urls import reverse
from PIL import Image

from actionplans.hooks.public_content import EVIDENCE
from actionplans.models import Evidence
from filing.uploads import keep_file
from filing.withholding.services import withhold
from tests.market import build_findings
from tests.reports.shown import shown
from tests.support import build
from tests.support.page_forms import form_with

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
PLAN, YEAR = "/en/progress/1403/plans/1/", "/en/progress/1403/"


@pytest.fixture
def plan():
    return build_findings.approved_plan()


def picture(plan, colour="teal", *, verified=50, month=9):
    exif, out = Image.Exif(), io.BytesIO()
    exif[0x010F] = "Camera maker"
    Image.new("RGB", (900, 300), colour).save(out, "JPEG", exif=exif)
    entry = build.entry(plan.activities.get(), verified=verified, as_of=dt.date(2024, month, 1))
    file = keep_file(out.getvalue(), "photo.jpg", "image/jpeg", by=entry.recorded_by)
    return Evidence.objects.create(entry=entry, file=file, caption=colour, is_public=True, added_by=entry.recorded_by)


def save(desk, evidence, **values):
    url = reverse("admin:actionplans_evidence_change", args=[evidence.pk])
    return desk.post(url, form_with(desk.get(url), "row_version") | values)


def photos(url):
    return [figure.one("img").attributes for figure in shown(Client().get(url)).all("figure")]


@pytest.mark.engines
def test_ticked_evidence_becomes_a_small_lazy_photo_without_camera_data(desk, plan):
    evidence = picture(plan)
    assert photos(PLAN) == []

    save(desk, evidence, is_photo="on")

    [photo] = photos(PLAN)
    content = Client().get(photo["src"]).content
    assert (photo["loading"], Image.open(io.BytesIO(content)).size) == ("lazy", (720, 240))
    assert b"Camera maker" not in content
    assert (photos(YEAR), photos(f"{YEAR}?as_of=1403-05-01")) == ([photo], [])


def test_the_photo_goes_with_its_tick_its_release_or_its_verification(desk, plan, staff, case):
    evidence = picture(plan)
    save(desk, evidence, is_photo="on")
    [photo] = photos(PLAN)
    ways = {
        "unticked": lambda: save(desk, evidence, is_photo=[]),
        "withheld": lambda: withhold(content=EVIDENCE, row=evidence, reason="A face", by=staff),
        "withdrawn elsewhere": lambda: Evidence.objects.update(is_public=False),
        "returned": lambda: build.verification(evidence.entry, "returned", reason="Another event"),
    }
    for name, act in ways.items():
        with case(way=name):
            act()
            assert (photos(PLAN), Client().get(photo["src"]).status_code) == ([], 404)


def test_neither_an_unverified_photo_nor_an_original_is_served_as_a_public_image(desk, plan):
    waiting, verified = picture(plan, verified=None), picture(plan, "red", month=10)
    for evidence in (waiting, verified):
        save(desk, evidence, is_photo="on")
        evidence.refresh_from_db()

    files = (waiting.thumbnail_id, verified.file_id, verified.thumbnail_id)
    assert [Client().get(reverse("filing:image", args=[pk])).status_code for pk in files] == [404, 404, 200]


def test_a_form_opened_earlier_does_not_bring_a_withdrawn_photo_back(desk, plan):
    evidence = picture(plan, verified=None)
    save(desk, evidence, is_photo="on")
    url = reverse("admin:actionplans_evidence_change", args=[evidence.pk])
    earlier = form_with(desk.get(url), "caption")
    save(desk, evidence, is_public=[])

    desk.post(url, earlier | {"caption": "New"})

    assert Evidence.objects.values_list("caption", "is_public", "thumbnail").get() == ("New", False, None)


def test_the_three_newest_verified_pictures_are_shown_once_each(desk, plan):
    for month, colour in enumerate(["red", "green", "blue", "navy", "navy", "black"], 5):
        save(desk, picture(plan, colour, month=month, verified=None if colour == "black" else 50), is_photo="on")

    assert [photo["alt"] for photo in photos(PLAN)] == ["Photo: navy", "Photo: blue", "Photo: green"]


def test_stored_caption_shows_no_private_number(desk, plan):
    save(desk, picture(plan), is_photo="on")
    Evidence.objects.update(caption="Call 09165550177")

    assert [photo["alt"] for photo in photos(PLAN)] == ["Photo: Call […]"]


def test_only_a_public_image_can_be_a_photo(desk, plan):
    document = build_findings.entry(plan).evidence.get()

    assert "Only a PNG or JPEG" in shown(save(desk, document, is_photo="on", is_public="on")).text
    assert "Only public evidence" in shown(save(desk, picture(plan, verified=None), is_photo="on", is_public=[])).text
