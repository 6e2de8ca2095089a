"""Writing to a firm that publishes no contact: passed on by mail and SMS, kept at its desk, read by nobody else."""

import pytest
from django.urls import reverse

from members.models import Enquiry, Firm
from members.services.directory import publish_firm
from post.models import Message
from tests.members import build_firms
from tests.support import build

pytestmark = pytest.mark.django_db
SENT = {"name": "نرگس", "contact": "narges@example.org", "text": "قیمت تعمیر ده رایانه؟", "key": "k1"}


@pytest.fixture
def shop(db):
    build.cluster()
    firm = build_firms.firm(is_listed=True, website="", name_en="Karun Repairs")
    build_firms.representative(firm, build.user(email="shop@example.org", mobile="+989121234567"))
    publish_firm(firm)
    return firm


def write_page(firm):
    return reverse("members:firm_write", args=[firm.slug])


def test_the_public_page_leads_to_it_and_the_message_reaches_the_firm_once(client, shop):
    assert write_page(shop) in client.get(reverse("members:firm_detail", args=[shop.slug])).content.decode()
    assert "Karun Repairs</bdi></h1>" in client.get(f"/en{write_page(shop)}").content.decode()
    for _ in range(2):
        assert client.post(write_page(shop), SENT).status_code == 302

    letters = {letter.to: letter.body for letter in Message.objects.all()}
    assert letters.keys() == {"shop@example.org", "+989121234567", "narges@example.org"}
    assert all(SENT["text"] in body for body in letters.values())
    assert "shop@example.org" not in letters["narges@example.org"]
    assert Enquiry.objects.get().firm == shop


def test_its_own_people_read_it_at_their_desk_and_nobody_else(client, shop, staff):
    client.post(write_page(shop), SENT)
    desk = reverse("members:desk_enquiries", args=[shop.tracking_code])
    client.force_login(staff)
    assert client.get(desk).status_code == 404
    assert not Enquiry.objects.visible_to(staff).exists()

    client.force_login(shop.representatives.get().user)
    assert SENT["text"] in client.get(desk).content.decode()
    assert desk in client.get(reverse("members:account_activity", args=[shop.tracking_code])).content.decode()


def test_a_firm_that_is_not_listed_is_unknown_here(client, shop):
    shop.is_listed = False
    shop.save()
    publish_firm(shop)

    assert client.get(write_page(shop)).status_code == 404
    assert client.post(write_page(shop), SENT).status_code == 404


@pytest.mark.usefixtures("stopped_clock")
def test_a_slip_keeps_what_was_typed_and_who_writes_again_and_again_is_stopped(client, shop):
    page = client.post(write_page(shop), SENT | {"contact": "x"})
    assert (page.status_code, page.context["form"]["text"].value()) == (422, SENT["text"])

    for number in range(4):
        last = client.post(write_page(shop), SENT | {"key": f"k{number}"})
    assert last.status_code == 422
    assert Enquiry.objects.count() == 3


def test_a_firm_that_nobody_reads_is_said_to_be_so(client, shop):
    shop.representatives.all().delete()

    page = client.post(write_page(shop), SENT)

    assert page.status_code == 422
    assert not Enquiry.objects.exists()


def test_a_firm_of_the_sample_takes_a_message_without_anybody_behind_it(client, shop):
    shop.representatives.all().delete()
    Firm.objects.filter(pk=shop.pk).update(is_sample=True, contact_email="info@shop.example")

    assert client.post(write_page(shop), SENT).status_code == 302
    assert Enquiry.objects.get().is_sample
    assert list(Message.objects.values_list("to", flat=True)) == [SENT["contact"]]
