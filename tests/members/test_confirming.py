"""A merge or an import does only what its page showed."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from members.models import Firm
from members.services import imports
from tests.members import build_firms
from tests.members.staff_pages import browser_of, url

pytestmark = pytest.mark.usefixtures("english", "cluster")
CHANGED = "Nothing was imported, because the preview has changed."
WRITE = {"act": "write"}


@pytest.fixture
def browser(staff):
    return browser_of(staff)


def test_merge_shows_changed_consents_first(browser):
    kept = build_firms.firm(city="Yazd")
    duplicate = build_firms.firm(city="Kashan", is_listed=False)
    duplicate.reviews.create(round=1, act="added")
    page = browser.open(url("admin:members_firm_merge", kept.pk), {"duplicate": duplicate.pk})
    assert "These consents end" not in page.text

    again = page.form("seen").submit({"detail-city": "duplicate"})
    assert "Show city publicly" in again.text
    assert Firm.objects.filter(merged_into=None).count() == 2

    again.form("seen").submit().accepted()
    assert Firm.objects.values_list("city", "shows_city").get(merged_into=None) == ("Kashan", False)


def test_same_firm_shows_changed_consents_first(browser):
    member = build_firms.firm("Looms", city="Yazd")
    application = build_firms.firm("Looms", state=Firm.State.APPLIED, city="Kashan", is_listed=False)
    application.reviews.create(round=1, act="imported")
    code = member.tracking_code
    decision = {"verdict": "join", f"look_alike-{code}": "same", "act": "send"}
    page = browser.open(url("admin:members_review", application.pk))

    again = page.form("seen").submit(decision | {f"{code}-detail-city": "duplicate"})
    assert "Show city publicly" in again.text
    assert Firm.objects.filter(merged_into=None).count() == 2

    again.form("seen").submit({"act": "send"}).accepted()
    assert Firm.objects.values_list("city", "shows_city").get(merged_into=None) == ("Kashan", False)


def after_worker(page):
    imports.run_waiting()
    return page.browser.open(page.url)


def preview(browser, *lines):
    file = SimpleUploadedFile("firms.csv", "\n".join(["Company,City,Address", *lines]).encode())
    return after_worker(browser.open(url("admin:members_importjob_add")).form("file").submit({"file": file}))


def press_import(page, **values):
    return page.form(button=("act", "write")).submit(WRITE | values)


@pytest.fixture
def with_blanks(browser):
    after_worker(press_import(preview(browser, "Looms,Yazd,First Street")))
    return preview(browser, "Looms,,")


def test_ticked_cell_needs_a_new_preview(with_blanks):
    waiting = press_import(with_blanks, cell="2:city")
    assert CHANGED in waiting.source
    second = after_worker(waiting)
    assert Firm.objects.get().city == "Yazd"

    third = after_worker(press_import(second, cell="2:address"))
    after_worker(press_import(third))
    assert Firm.objects.values_list("city", "address").get() == ("", "")


def test_other_tab_outdates_the_preview(with_blanks):
    after_worker(with_blanks.form("cell").submit({"act": "empty"}))
    refused = press_import(with_blanks)
    imports.run_waiting()
    assert CHANGED in refused.source
    assert Firm.objects.get().city == "Yazd"


def test_import_needs_the_previews_stamp(browser):
    page = preview(browser, "Looms,Yazd,")

    refused = browser.client.post(page.url, WRITE, follow=True)
    imports.run_waiting()

    assert CHANGED in refused.text
    assert not Firm.objects.exists()


def test_changed_firm_outdates_the_preview(browser):
    first = preview(browser, "Looms,Yazd,")
    after_worker(press_import(preview(browser, "Looms,Kashan,")))

    second = after_worker(press_import(first))
    assert CHANGED in second.text
    assert Firm.objects.get().city == "Kashan"

    after_worker(press_import(second))
    assert Firm.objects.get().city == "Yazd"


def test_one_approved_firm_is_singular(browser):
    done = after_worker(press_import(preview(browser, "Looms,Yazd,")))
    assert "1 firm is now a member." in done.form(button=("act", "approve")).submit({"act": "approve"}).source
