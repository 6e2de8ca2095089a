"""News and site pages show a pasted text as it was typed."""

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from lxml import html

from council.domain.office_texts import as_html
from council.models import SitePage
from filing.public_images import store_image
from persian.text import normalise
from reports.models import NewsItem
from tests.filing.office_files import HEIC

MIXED = "ICT در خوشه"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("۱. One\n۲. Two", "<p>۱. One<br />۲. Two</p>"),
        ("3*4 and 2*3, _a_ and **b**", "<p>3*4 and 2*3, _a_ and <strong>b</strong></p>"),
        ("Office\n-----", "<p>Office</p><hr />"),
        ("\uf0b7 One", "<p>• One</p>"),
        ("# Title\n- One", "<h2>Title</h2><ul><li>One</li></ul>"),
        ("[https://a.example](/b)", '<p><a href="/b">https://a.example</a></p>'),
    ],
)
def test_text_is_shown_as_typed(text, expected):
    assert as_html(text).replace("\n", "") == expected


@pytest.mark.parametrize("url", ["https://a.example", "https://a.example/_b_/c_(d)?e=1&f=2", "http://a.example/فرم"])
def test_bare_address_is_a_link(url):
    for sentence in ("{}", "See {}.", "({})", "«{}»", "نشانی:{}، بعد", "{}👈", '{}"onclick="<b>'):
        page = html.fromstring(as_html(sentence.format(url)))
        assert page.xpath("//a/@href") == [url]
        assert page.text_content() == sentence.format(url)


def test_word_bullet_is_stored_as_a_bullet():
    assert normalise("\uf0b7\tOne") == "• One"


@pytest.mark.usefixtures("cluster")
@pytest.mark.parametrize(
    ("prefix", "text", "english", "direction"),
    [("", MIXED, "ICT", "rtl"), ("/en", MIXED, "", "rtl"), ("/en", MIXED, "خوشه: ICT", "ltr"), ("", "ICT.", "", "ltr")],
)
def test_direction_follows_the_language(client, prefix, text, english, direction):
    item = NewsItem.objects.create(title=text, title_en=english, text=text, text_en=english, is_published=True)
    SitePage.objects.update_or_create(name="about", defaults={"text": text, "text_en": english})
    for path, count in ((f"/news/{item.pk}/", 2), ("/news/", 2), ("/about/", 1)):
        page = html.fromstring(client.get(prefix + path).text)
        assert page.xpath("//main//*[contains(., 'ICT')]/@dir") == [direction] * count


@pytest.mark.usefixtures("english")
def test_heic_photo_gets_advice():
    with pytest.raises(ValidationError, match="Most Compatible"):
        store_image(SimpleUploadedFile("photo.heic", HEIC), by=None, longest_side=100)
