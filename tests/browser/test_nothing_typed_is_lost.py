"""The sign-in ends while somebody types: after signing in again the form is sent as it was."""

import pytest
from django.test import Client
from django.urls import reverse

from actionplans.models import ProgressEntry, SupervisionVisit
from tests.actionplans.build_desk import approved_plan, plan_url

pytestmark = pytest.mark.release
REPORT = "سه دوره در اهواز، دزفول و آبادان برگزار شد و گواهی‌نامه‌های فراگیران آن‌ها نیز صادر شده است."
PASSWORD = "a-long-enough-one-17"


@pytest.fixture
def signed_in(visit, person_in):
    """``signed_in("staff")`` gives (page, leave, come back) of a new browser."""

    def start(role, **options):
        user = person_in(role)
        user.set_password(PASSWORD)
        user.save()
        browser = visit(**options)
        browser.sign_in(Client(), user)

        def sign_in_again():
            page = browser.page
            page.wait_for_selector("#id_login")
            page.fill("#id_login", user.email)
            page.click("[formaction]")
            page.fill("#id_password", PASSWORD)
            page.locator("main form button:not([name])").first.click()
            page.wait_for_selector("#again")

        return browser, sign_in_again

    return start


def lose_the_session(browser):
    browser.context.clear_cookies(name="sessionid")


def send_again(page):
    page.locator("#again button").click()
    page.wait_for_load_state()


def test_the_progress_desk(signed_in, axe, no_horizontal_scroll):
    _plan, (activity, _other) = approved_plan("50", "50")
    browser, sign_in_again = signed_in("facilitator", width=360)
    page = browser.page
    page.goto(plan_url() + "?as_of=1403-06-31")
    page.fill(f"#a{activity.pk}-percent", "۶۰")
    page.fill(f"#a{activity.pk}-narrative", REPORT)
    lose_the_session(browser)
    page.locator(".send button[value=save]").click()
    sign_in_again()
    assert axe(page) == []
    no_horizontal_scroll(page)

    send_again(page)

    assert list(ProgressEntry.objects.values_list("activity", "narrative")) == [(activity.pk, REPORT)]


def test_a_visit_with_its_file(signed_in, tmp_path):
    approved_plan()
    browser, sign_in_again = signed_in("supervisor")
    page, paper = browser.page, tmp_path / "visit.pdf"
    paper.write_bytes(b"%PDF-1.4\n1 0 obj<<>>endobj\ntrailer<<>>\n%%EOF\n")
    page.goto(reverse("admin:actionplans_visit_record"))
    page.locator("input[name=plans]").first.check()
    page.fill("textarea[name=findings]", "کارگاه دیده شد.")
    page.set_input_files("input[name=file]", paper)
    lose_the_session(browser)
    page.locator("button[name=_save]").click()
    sign_in_again()
    page.set_input_files("#again input[type=file]", paper)

    send_again(page)

    visit = SupervisionVisit.objects.get()
    assert (visit.findings, visit.file.name) == ("کارگاه دیده شد.", "visit.pdf")


def test_a_form_of_the_desk(signed_in):
    """What the form still lacks is said when it is sent again, with all that was typed in it."""
    boxes = {"title": "دوره پایتون", "summary": "از آغاز."}
    browser, sign_in_again = signed_in("staff")
    page = browser.page
    page.goto(reverse("admin:trainings_course_add"))
    for name, text in boxes.items():
        page.fill(f"[name={name}]", text)
    lose_the_session(browser)
    page.evaluate("document.querySelector('#content-main form').noValidate = true")
    page.locator("[name=_save]").click()
    sign_in_again()

    send_again(page)

    assert {name: page.input_value(f"[name={name}]") for name in boxes} == boxes
    assert "course" in page.url
