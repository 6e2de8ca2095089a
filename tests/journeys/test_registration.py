"""Firms register online: a firm applies with a code, staff approve it, and it has its page in the directory."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from filing.models import StateChange
from members.models import DirectoryEntry, Firm
from persian.jalali import today
from post.models import Message
from tests.dues import build_dues
from tests.members import build_firms, registering
from tests.members.build_firms import account_url
from tests.members.build_review import ALL_RIGHT, application, document, review_url, send, steps
from tests.members.directory_pages import linked_data, page_of, shown
from tests.members.registering import EMAIL, WORK
from tests.members.staff_pages import browser_of, url
from tests.support.outbox import code_in, last_message
from tests.support.papers import PDF

pytestmark = pytest.mark.django_db


@pytest.fixture
def firm(firm_a):
    made = build_firms.firm("کارون داده")
    build_firms.representative(made, firm_a)
    return made


@pytest.fixture
def second_page(groups):
    registering.prepare()
    return registering.open_second_page()


def test_the_shortest_way_keeps_a_document_without_a_type_and_states_the_own_fee(second_page):
    build_dues.switch_on()
    build_dues.fees(small=2_500_000, large=9_000_000)
    page = second_page.form("city").submit(WORK)
    page = page.form("files").submit({"files": SimpleUploadedFile("notice.pdf", PDF)}).form("listing").submit()

    page.form("code").submit({"code": code_in(last_message())}).accepted()

    firm = Firm.objects.get()
    assert (firm.founded, firm.postal_code, firm.documents.get().kind) == (1395, None, "other")
    assert ("2,500,000" in page.text, "9,000,000" in page.text) == (True, False)
    assert "9,000,000" in browser_of(None).open(url("council:joining")).text


def test_the_applicant_gets_the_tracking_code(client):
    firm = registering.applied(client)

    message = last_message()
    assert (message.to, message.channel, firm.tracking_code in message.body) == (EMAIL, "mail", True)
    assert firm.tracking_code in message.subject
    assert message.secret_until is None


def test_the_page_shows_what_the_firm_wrote_beside_its_documents(client, facilitator, firm_a):
    firm = application("رایان‌گستر", user=firm_a, national_id="10380284790", city="اهواز")
    paper = document(firm, by=firm_a)
    client.force_login(facilitator)

    response = client.get(review_url(firm))
    page = response.content.decode()

    assert reverse("filing:file", args=[paper.file_id]) in page
    assert "۱۰۳۸۰۲۸۴۷۹۰" in page
    assert [label for label, _lines, _box in response.context["checks"]] == [
        "شناسه", "نام ثبتی", "محل و نشانی", "زمینه فعالیت", "اندازه", "نماینده",
    ]  # fmt: skip


def test_approving_makes_a_member_and_tells_its_people(client, staff, firm_a):
    firm = application("رایان‌گستر", user=firm_a)

    response = send(client, staff, firm, "approve")

    assert response.status_code == 302
    firm.refresh_from_db()
    assert (firm.state, firm.active_since) == ("active", today())
    assert (firm.confirmed_until - firm.active_since).days == 365
    assert DirectoryEntry.objects.get().firm == firm
    assert steps(firm)[-1] == (1, "approved", staff, "")
    assert firm.reviews.last().checklist == ALL_RIGHT
    mail = Message.objects.get()
    assert (mail.to, mail.channel, mail.language) == (firm_a.email, "mail", "fa")
    assert mail.subject == "رایان‌گستر عضو خوشه شد"
    assert StateChange.objects.filter(model="members.firm", old="applied", new="active", by=staff).count() == 1


def test_the_page_of_the_account_leads_to_the_desk_of_who_acts_for_a_firm(client, firm, firm_a, firm_b):
    found = {}
    for person in (firm_a, firm_b):
        client.force_login(person)
        found[person] = account_url(firm, "account_profile") in client.get(reverse("accounts:home")).content.decode()

    assert found == {firm_a: True, firm_b: False}


def test_the_page_and_its_data_for_machines_hold_what_the_firm_shows(client):
    able = build_firms.capability("web", "طراحی وب", name_en="Web design")
    firm = build_firms.firm(
        "شبکه کارون",
        name_en="Karun Net",
        about="نصب شبکه",
        website="https://www.karun.example/",
        capabilities=[able],
        sections=[build_firms.section()],
    )

    page = page_of(client, firm)

    address = f"https://portal.example/members/{firm.slug}/"
    assert linked_data(page) == {
        "@context": "https://schema.org",
        "@type": "Organization",
        "@id": address,
        "name": "شبکه کارون",
        "alternateName": "Karun Net",
        "description": "نصب شبکه",
        "url": "https://www.karun.example/",
        "address": {"@type": "PostalAddress", "addressLocality": "اهواز"},
        "knowsAbout": ["طراحی وب"],
    }
    assert "عضو خوشه از فروردین ۱۴۰۳" in page  # 2024-04-01
    assert '<bdi class="long" dir="ltr">karun.example</bdi>' in page
    assert '<h1><bdi class="long">Karun Net</bdi></h1>' in page_of(client, firm, "/en")


@pytest.mark.engines
def test_firms_stand_in_the_persian_order_of_their_names(client):
    for name in ("هنر", "پارس", "چابک", "آریا"):
        build_firms.firm(name)

    assert shown(client) == ["آریا", "پارس", "چابک", "هنر"]
