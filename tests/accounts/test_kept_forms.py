"""A form that arrives after the sign-in has ended is kept, and sent as it was after signing in."""

import datetime as dt

import pytest
import time_machine
from django.contrib.sessions.models import Session
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from council.models import Section
from tests.support.page_forms import form_with

pytestmark = pytest.mark.django_db
ADD = "/admin/council/section/add/"


@pytest.fixture
def browser(staff):
    """Signed in, and as strict about tokens as a real one meets it."""
    client = Client(enforce_csrf_checks=True)
    client.force_login(staff)
    return client


def filled(browser):
    page = form_with(browser.get(ADD), "name")
    return page | {"name": ["بازی‌های رایانه‌ای"], "name_en": ["Games"], "order": ["7"], "_save": ["ذخیره"]}


def sign_out(browser):
    """As time does it: the browser loses the session and keeps the token."""
    del browser.cookies["sessionid"]


def test_what_was_typed_is_sent_after_signing_in_again(browser, staff):
    page = filled(browser)
    sign_out(browser)

    refused = browser.post(ADD, page)
    assert refused.url.startswith("/accounts/login/?next=%2Faccounts%2Fkept%2F")
    assert "اطلاعات واردشده حفظ شده است" in browser.get(refused.url, follow=True).text
    browser.force_login(staff)
    address = refused.url.split("next=")[1].replace("%2F", "/")
    kept = browser.get(address)
    assert kept.context["kept"].texts == ["بازی‌های رایانه‌ای"]

    answer = browser.post(ADD, form_with(kept, "kept_form"))

    assert answer.status_code == 302
    assert Section.objects.get(name_en="Games").name == "بازی‌های رایانه‌ای"
    assert browser.get(address).url == reverse("accounts:home")


def test_nobody_else_gets_it_and_it_goes_after_a_day(browser, staff, facilitator):
    page = filled(browser)
    sign_out(browser)
    address = browser.post(ADD, page).url.split("next=")[1].replace("%2F", "/")

    other = Client()
    assert other.get(address).url.startswith("/accounts/login/")
    other.force_login(facilitator)
    assert other.get(address).url == reverse("accounts:home")

    browser.force_login(staff)
    assert browser.get(address).status_code == 200
    with time_machine.travel(timezone.now() + dt.timedelta(hours=25)):
        browser.force_login(staff)
        assert browser.get(address).url == reverse("accounts:home")


def test_a_page_that_is_older_than_the_sign_in_is_sent_again_from_the_refusal(browser, staff):
    page = filled(browser)
    browser.cookies["csrftoken"] = "a" * 32

    refused = browser.post(ADD, page)

    assert (refused.status_code, Section.objects.filter(name_en="Games").exists()) == (403, False)
    assert browser.post(ADD, form_with(refused, "kept_form")).status_code == 302
    assert Section.objects.filter(name_en="Games").exists()


def test_on_a_shared_computer_the_next_person_does_not_send_it(browser, facilitator):
    page = filled(browser)
    browser.force_login(facilitator)
    browser.cookies["csrftoken"] = "a" * 32

    refused = browser.post(ADD, page)

    assert refused.status_code == 403
    assert "بازی‌های رایانه‌ای" not in refused.text


def test_who_signs_in_by_the_plain_page_is_led_to_what_they_typed(browser, staff, facilitator):
    """The next person at the computer has sent it off; its owner comes back later, elsewhere."""
    page = filled(browser)
    browser.force_login(facilitator)
    browser.cookies["csrftoken"] = "a" * 32
    browser.post(ADD, page)

    def way_in(user):
        user.set_password("a long test password")
        user.save()
        return Client().post(reverse("account_login"), {"login": user.email, "password": "a long test password"}).url

    assert way_in(facilitator) == reverse("admin:index")
    address = way_in(staff)
    browser.force_login(staff)
    kept = browser.get(address)
    assert kept.context["kept"].texts == ["بازی‌های رایانه‌ای"]
    assert browser.post(ADD, form_with(kept, "kept_form")).status_code == 302
    assert way_in(staff) == reverse("admin:index")


def test_a_form_of_another_site_is_not_offered(browser):
    refused = browser.post(ADD, filled(browser), headers={"Origin": "https://evil.example"})

    assert (refused.status_code, "kept_form" in refused.text) == (403, False)


def test_files_passwords_and_codes_are_not_kept_and_files_are_asked_for(browser, staff):
    page = filled(browser) | {"password": ["geheim-1"], "a-code": ["482913"]}
    page["upload"] = SimpleUploadedFile("قرارداد.pdf", b"%PDF-1.4 secret bytes")
    sign_out(browser)
    address = browser.post(ADD, page).url.split("next=")[1].replace("%2F", "/")
    browser.force_login(staff)

    kept = browser.get(address).text

    assert [word in kept for word in ("geheim-1", "482913", "secret bytes")] == [False] * 3
    assert "قرارداد.pdf" in kept
    assert 'type="file"' in kept


def test_a_session_lasts_with_use_and_is_written_every_ten_minutes_at_most(browser):
    def ends():
        return Session.objects.get().expire_date

    start = timezone.now()
    first = ends()
    for minutes, is_renewed in [(5, False), (11, True), (15, False), (400, True), (800, True), (1200, True)]:
        before = ends()
        with time_machine.travel(start + dt.timedelta(minutes=minutes), tick=False):
            assert browser.get("/admin/jsi18n/").status_code == 200, minutes
        assert (ends() > before) is is_renewed, minutes
    assert ends() - first > dt.timedelta(hours=19)
    with time_machine.travel(start + dt.timedelta(minutes=1200 + 481), tick=False):
        assert browser.get("/admin/jsi18n/").status_code == 302
