"""The cluster's logo and colour reach pages, emails and new documents. Issued documents keep their own."""

import re
from itertools import product

import pytest
from django.conf import settings
from django.core import mail
from django.urls import reverse
from docx.shared import Cm

from core import palette
from council.models import Cluster
from post.delivery import deliver_due
from post.services import send_later
from tests.council.build_minutes import rich_meeting
from tests.support.images import image
from tests.support.word_text import Word
from tests.trainings import certifying

pytestmark = pytest.mark.django_db
RED = "#9a2b35"
IMAGE = re.compile(rb"/Subtype\s*/Image")


def set_brand(office, **values):
    page = office.open(f"/en/admin/council/cluster/{Cluster.objects.get().pk}/change/")
    return page.find_form("accent").submit(values)


def test_pages_show_the_logo_and_load_the_colour(office, client):
    assert "/theme/" not in client.get("/").text

    set_brand(office, accent="9A2B35", logo_upload=image())

    for page in (office.open("/"), office.open("/admin/")):
        logo = page.tree.xpath("//a[@class='brand' or @id='branding']/img/@src")[0]
        assert client.get(logo)["Content-Type"] == "image/png"
        assert "/theme/9a2b35.css" in page.tree.xpath("//link[@rel='stylesheet']/@href")
    assert f"--karun: {RED};" in client.get("/theme/9a2b35.css").text
    assert client.get("/theme/red.css").status_code == 404


def test_a_colour_that_is_too_light_is_refused_with_one_that_is_accepted(office):
    refused = set_brand(office, accent="#ffd700")
    assert Cluster.objects.get().accent == ""

    suggested = re.search(r"darker shade is \W*?(#\w{6})", refused.text)[1]
    set_brand(office, accent=suggested)

    assert Cluster.objects.get().accent == suggested
    assert "six hexadecimal digits" in set_brand(office, accent="red;}").text


def test_every_shade_is_readable_in_light_and_dark():
    for parts in product(("00", "33", "77", "bb", "ff"), repeat=3):
        accent = palette.readable("#" + "".join(parts), [palette.WHITE])
        for shades, behind in (
            (palette.light_palette(accent), palette.LIGHT_BACKGROUNDS),
            (palette.dark_palette(accent), palette.DARK_BACKGROUNDS),
        ):
            pairs = [*product([shades["karun"], shades["karun-ink"]], [*behind, shades["karun-wash"]])]
            pairs += product([shades["head-link"], shades["head-accent"], "#e7efee"], [shades["head"]])
            assert min(palette.contrast(*pair) for pair in pairs) >= 4.5, accent


def test_the_backgrounds_that_are_checked_are_those_of_the_style_sheet():
    tokens = (settings.BASE_DIR / "static/css/tokens.css").read_text()
    found = re.findall(r"--(?:ground|paper|(?:slate|sun|palm|brick)-wash): (#\w{6})", tokens)

    assert set(found) == {*palette.LIGHT_BACKGROUNDS, *palette.DARK_BACKGROUNDS}


def test_an_email_gains_a_branded_version_in_which_typed_text_stays_text(office):
    link = f"{settings.SITE_URL}/meetings/1403-02/"
    body = f"<b>Hello</b> https://elsewhere.example/\nSee {link}."
    for key in ("before", "after"):
        send_later(key=key, channel="mail", to="a@example.org", subject="News", body=body)
        deliver_due()
        set_brand(office, accent=RED, logo_upload=image())

    plain, branded = mail.outbox
    html = branded.alternatives[0].content
    assert (plain.alternatives, branded.body) == ([], body)
    assert re.findall(r'href="([^"]+)"', html) == [link]
    assert "&lt;b&gt;Hello" in html
    assert f'<img src="{settings.SITE_URL}/' in html
    assert palette.light_palette(RED)["head"] in html


def new_certificate(**course):
    certificate = certifying.certificate(certifying.ended_course(**course))
    return f"/certificates/{certificate.code}/certificate.pdf"


def test_issued_certificates_and_minutes_keep_their_bytes_and_new_ones_have_the_logo(office, staff):
    minutes = rich_meeting(by=staff)
    old = [new_certificate(), reverse("council:minutes_file", args=[minutes.key])]
    before = [office.open(path).content for path in old]

    set_brand(office, accent=RED, logo_upload=image())
    new = new_certificate()
    branded = office.open(new).content
    set_brand(office, accent="", remove_logo="on")

    assert [office.open(path).content for path in old] == before
    assert (bool(IMAGE.search(before[0])), bool(IMAGE.search(branded))) == (False, True)
    assert office.open(new).content == branded


@pytest.mark.parametrize(("size", "kind", "sides"), [((8, 4), "PNG", (2, 1)), ((4, 8), "JPEG", (1, 2))])
def test_a_new_word_file_has_the_logo_within_a_square_and_the_colour(office, staff, size, kind, sides):
    set_brand(office, accent=RED, logo_upload=image(size, kind))
    path = reverse("council:minutes_word", args=[rich_meeting(by=staff).key])
    set_brand(office, accent="", remove_logo="on")

    document = Word(office.open(path).content).document

    assert [(logo.width, logo.height) for logo in document.inline_shapes] == [tuple(map(Cm, sides))]
    assert f"#{document.styles['Title'].font.color.rgb}".lower() == palette.light_palette(RED)["head"]
