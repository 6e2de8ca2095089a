"""Writing, previewing, publishing and withdrawing news."""

import datetime as dt

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from council.domain.office_texts import as_plain_text
from council.models import Meeting
from filing.public_images import store_image
from filing.withholding.registry import contents
from filing.withholding.services import withhold
from persian.jalali import today
from reports.domain.prefill import escaped
from reports.models import NewsItem
from search.indexing import refresh_entries
from tests.support import build
from tests.support.forms import submit_form
from tests.support.images import image

pytestmark = pytest.mark.usefixtures("cluster", "english")
ADD = "/en/admin/reports/newsitem/add/"
EVERYWHERE = {"page", "photo", "file", "home", "list", "feed", "search", "sitemap", "menu"}


@pytest.fixture
def item(staff):
    photo = store_image(image(), by=staff, longest_side=100)
    return NewsItem.objects.create(title="Trade fair", text="Eight **firms** <b>went</b>.", photo=photo)


def shown_in(item):
    visitor, url = Client(), item.get_absolute_url()
    own = {"page": url, "photo": reverse("filing:image", args=[item.photo_id])}
    own["file"] = reverse("filing:file", args=[item.photo_id])
    lists = {"home": "/en/", "list": "/en/news/", "feed": "/en/news/feed.atom", "search": "/en/search/?q=fair"}
    lists["sitemap"] = "/sitemap-news.xml"
    responses = {name: visitor.get(path) for name, path in own.items()}
    found = {name for name, response in responses.items() if response.getvalue() and response.status_code == 200}
    found |= {name for name, path in lists.items() if url in visitor.get(path).text}
    return found | ({"menu"} if 'href="/en/news/"' in visitor.get("/en/about/").text else set())


def test_only_published_items_are_public(item, staff_client):
    change = reverse("admin:reports_newsitem_change", args=[item.pk])
    refresh_entries()
    assert shown_in(item) == set()

    submit_form(staff_client, change, {"is_published": "on"})
    refresh_entries()
    assert shown_in(item) == EVERYWHERE

    submit_form(staff_client, change, {"is_published": None})
    assert shown_in(item) == set()


def test_title_and_text_make_a_draft(staff_client):
    page = submit_form(staff_client, ADD, {"title": "Fair", "text": "We went."}, twice=True)

    assert "This is a draft." in page.text
    assert "We went." in staff_client.get(NewsItem.objects.get().get_absolute_url()).text


def test_photo_is_replaced_and_removed(item, staff_client, client):
    NewsItem.objects.update(is_published=True)
    change = reverse("admin:reports_newsitem_change", args=[item.pk])

    submit_form(staff_client, change, {"photo_upload": image((9, 5))})
    assert NewsItem.objects.get().photo_id not in (None, item.photo_id)
    assert client.get(reverse("filing:image", args=[item.photo_id])).status_code == 404

    submit_form(staff_client, change, {"remove_photo": "on"})
    assert NewsItem.objects.get().photo is None


def test_bad_photo_keeps_the_text(staff_client):
    upload = SimpleUploadedFile("photo.png", b"no image")

    page = submit_form(staff_client, ADD, {"title": "Fair", "text": "We went.", "photo_upload": upload})

    assert "Upload a PNG or JPEG image." in page.text
    assert "We went." in page.text
    assert not NewsItem.objects.exists()


def test_withheld_photo_is_left_out(item, staff, client):
    NewsItem.objects.update(is_published=True)

    withhold(content=contents()["news-photo"], row=item, reason="Shows a child", by=staff)

    assert str(item.photo_id) not in client.get("/en/news/").text
    assert str(item.photo_id) not in client.get(item.get_absolute_url()).text
    assert "Shows a child" in client.get(item.get_absolute_url()).text


def test_form_offers_only_public_subjects(staff_client):
    build.approve(build.activity(build.plan(title="Exports")).plan)
    build.plan(title="Unapproved")

    page = staff_client.get(ADD).text

    assert "Exports" in page
    assert "Unapproved" not in page
    assert 'id="add_id_plan"' not in page


def test_deleted_item_is_gone(item, staff_client):
    NewsItem.objects.update(is_published=True)

    submit_form(staff_client, reverse("admin:reports_newsitem_delete", args=[item.pk]), {"post": "yes"})

    assert shown_in(item) == set()


def test_page_is_safe_and_shareable(item, client):
    NewsItem.objects.update(is_published=True)

    page = client.get(item.get_absolute_url()).text

    assert "<strong>firms</strong> &lt;b&gt;went" in page
    assert '<meta property="og:title" content="Trade fair">' in page
    assert f'"og:image" content="https://portal.example{reverse("filing:image", args=[item.photo_id])}"' in page


def test_only_public_plans_are_linked(item, client):
    plan = build.activity(build.plan(title="Exports")).plan
    NewsItem.objects.update(is_published=True, plan=plan)
    assert "Exports" not in client.get(item.get_absolute_url()).text

    build.approve(plan)

    assert "Exports" in client.get(item.get_absolute_url()).text


def test_future_item_cannot_be_published(item):
    item.is_published, item.date = True, today() + dt.timedelta(days=1)

    with pytest.raises(ValidationError, match="after today"):
        item.full_clean()


def test_item_has_one_subject(item):
    item.plan, item.meeting = build.plan(), build.meeting()

    with pytest.raises(ValidationError, match="not both"):
        item.full_clean()


def test_meeting_prefills_public_decisions(staff_client):
    meeting = build.meeting()
    build.adopted_decision(build.agenda_item(meeting), text="Open matter")
    build.adopted_decision(build.agenda_item(meeting), text="Secret", confidential_until=today())
    build.decision(build.agenda_item(meeting), text="Proposal")
    url = f"{ADD}?meeting={meeting.pk}"
    assert "Open matter" not in staff_client.get(url).text
    Meeting.objects.update(state="published")
    assert url in staff_client.get(reverse("admin:council_meeting_board", args=[meeting.pk])).text

    submit_form(staff_client, url, button="_save")

    assert NewsItem.objects.get(meeting=meeting).text_en == "These decisions were adopted:\n\n- Open matter"


@pytest.mark.parametrize("text", ["1. Pay *now*", "[a](https://b.example) &amp; <c>", "- # x"])
def test_decision_text_stays_text(text):
    assert as_plain_text(f"- {escaped(text)}") == text


def test_lists_show_the_newest(client):
    NewsItem.objects.bulk_create(NewsItem(title=f"Item {n}.", text="Text", is_published=True) for n in range(13))

    assert client.get("/en/").text.count('class="card news"') == 3
    assert client.get("/en/news/").text.count('class="card news"') == 12
    assert "Item 0." in client.get("/en/news/?page=2").text
