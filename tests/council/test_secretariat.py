"""How one reaches the secretariat: its address on pages and letters, its form, and its texts in Markdown."""

import re

import pytest
from django.urls import reverse

from council.domain.office_texts import as_html
from council.models import Cluster, SitePage
from post.models import Message
from tests.support import build

pytestmark = pytest.mark.django_db
SIGNATURE = re.compile(r"\{% signature %\}|\{\{ (cluster\.)?signature \}\}")
CONTACT = "/contact/"
SENT = {"name": "نرگس", "contact": "narges@example.org", "text": "پرسشی دارم", "key": "k1"}


@pytest.fixture(autouse=True)
def cluster(db):
    build.cluster()
    Cluster.objects.update(office_phone="06133331234", office_email="office@example.ir", office_hours="۸ تا ۱۴")
    return Cluster.objects.get()


def test_telephone_and_address_stand_on_every_page_and_below_letters(client, cluster):
    for path in ("/", "/council/meetings/", CONTACT):
        page = client.get(path).content.decode()
        assert 'href="tel:06133331234"' in page
        assert 'href="mailto:office@example.ir"' in page
    assert cluster.signature.endswith("\n۰۶۱۳۳۳۳۱۲۳۴ · office@example.ir")


def test_every_letter_ends_with_it(settings):
    """But the one to the secretariat itself, and the list of linked items that other messages include."""
    letters = [path for path in (settings.BASE_DIR / "templates").glob("*/email/*.txt") if "_sms" not in path.name]
    without = [path.name for path in letters if not SIGNATURE.search(path.read_text(encoding="utf-8"))]

    assert letters
    assert without == ["subject.txt", "written.txt"]


def test_what_is_written_reaches_the_secretariat_once(client):
    for _ in range(2):
        assert client.post(CONTACT, SENT).url == CONTACT

    letter = Message.objects.get()
    assert letter.to == "office@example.ir"
    assert "پرسشی دارم" in letter.body
    assert "narges@example.org" in letter.body


def test_without_an_address_of_its_own_the_facilitators_get_it(client, facilitator):
    Cluster.objects.update(office_email="")

    client.post(CONTACT, SENT)

    assert Message.objects.get().to == facilitator.email


def test_the_first_word_of_the_office_takes_the_sample_s_place(client, cluster, facilitator, staff):
    Cluster.objects.update(has_sample_office=True)
    client.post(CONTACT, SENT)
    assert Message.objects.get().to == facilitator.email  # nobody reads the sample's mail

    client.force_login(staff)
    page = reverse("admin:council_cluster_change", args=[cluster.pk])
    client.post(page, shown_in(client, page) | {"name_en": "Cluster"})
    cluster.refresh_from_db()
    assert (cluster.has_sample_office, cluster.office_email) == (True, "office@example.ir")
    client.post(page, shown_in(client, page) | {"office_phone": "061-3222 1234"})
    cluster.refresh_from_db()
    assert (cluster.has_sample_office, cluster.office_phone, cluster.office_email) == (False, "06132221234", "")


def test_a_slip_keeps_what_was_typed(client):
    page = client.post(CONTACT, SENT | {"contact": "narges@"})

    assert page.status_code == 422
    assert page.context["form"]["text"].value() == "پرسشی دارم"
    assert not Message.objects.exists()


def test_who_writes_again_and_again_is_stopped(client):
    for number in range(4):
        last = client.post(CONTACT, SENT | {"key": f"k{number}", "text": f"پرسش {number}"})

    assert last.status_code == 422
    assert Message.objects.count() == 3


@pytest.mark.parametrize("name", SitePage.Key.values)
def test_each_text_is_there_in_both_languages_until_the_secretariat_writes_its_own(client, facilitator, name):
    SitePage.objects.get_or_create(name=name)
    path = reverse(f"council:{name}")
    assert "<p>" in client.get(path).content.decode()
    assert 'href="/en/' in client.get(f"/en{path}").content.decode()

    client.force_login(facilitator)
    row = SitePage.objects.get(name=name)
    change = reverse("admin:council_sitepage_change", args=[row.pk])
    assert client.post(change, shown_in(client, change)).status_code == 302
    row.refresh_from_db()
    assert (row.text, row.text_en) == ("", "")  # left as it came

    client.post(change, shown_in(client, change) | {"text": "# سلام\n\n- یک\n- دو"})
    assert "<h2>سلام</h2>" in client.get(path).content.decode()


def shown_in(client, change):
    """What the form would send if nothing were typed."""
    form = client.get(change).context["adminform"].form
    return {field.html_name: field.value() for field in form if field.value() is not None}


def test_text_stays_text():
    html = as_html("<script>alert(1)</script> [x](javascript:alert(1)) ![p](https://other.example/a.png)")

    assert "<script" not in html
    assert "href" not in html.replace('href="https://other.example/a.png"', "")
    assert "<img" not in html
