"""Replaced reports and readings on the pages, in imports and in the open data."""

import datetime as dt

import pytest
from django.urls import reverse

from actionplans import services
from actionplans.models import IndicatorReading, ProgressEntry
from actionplans.services import returns
from tests.actionplans import build_desk as desk
from tests.actionplans import progress_files as files
from tests.simulation.browser import Browser
from tests.support import build
from tests.support.forms import submit_form
from tests.support.replacing import earlier_choice

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
DAY = dt.date(2024, 9, 21)
CHOOSE = "Choose what happens to the earlier report"


def url(name, *args):
    return reverse(f"admin:actionplans_{name}", args=args)


def waiting():
    return [row.percent for row in ProgressEntry.objects.waiting()]


def browser_of(user):
    browser = Browser(None, lambda: None)
    browser.client.force_login(user)
    return browser


@pytest.fixture
def clerk(facilitator):
    return browser_of(facilitator)


@pytest.fixture
def judge(supervisor):
    return browser_of(supervisor)


@pytest.fixture
def typo(activity, facilitator):
    entry = build.entry(activity, 85, as_of=DAY, by=facilitator, narrative="Held the workshop", obstacle="No hall")
    desk.evidence(entry)
    return entry


@pytest.fixture
def correct(typo, facilitator):
    return lambda percent=58: services.record_entry(activity=typo.activity, as_of=DAY, percent=percent, by=facilitator)


@pytest.fixture
def upload(clerk, activity):
    return lambda percent: files.upload(clerk, [files.HEADS, [activity.plan.number, activity.title, percent]])


def review_return(judge, entry, choice=None):
    page = judge.open(url("verify_desk"))
    values = {f"e{entry.pk}-decision": "r", f"e{entry.pk}-reason": "No evidence", "act": "review"}
    return page.form(f"e{entry.pk}-reason").submit(values | earlier_choice(page, choice))


def confirm(review):
    return review.form("chosen").submit({"act": "confirm"})


def test_retyping_needs_no_reason(typo, clerk):
    address = f"{desk.plan_url(typo.plan, 'en')}?as_of=1403-06-31"
    assert "A new value for this date replaces the last one" in clerk.open(address).text
    submit_form(clerk.client, address, {f"a{typo.activity_id}-percent": "58"}, button="Save").accepted()
    assert waiting() == [58]


def test_retyping_a_reading_needs_no_note(plan, clerk):
    first = desk.reading(plan, "850")
    address = f"{desk.plan_url(plan, 'en')}?as_of=1403-06-31"
    submit_form(clerk.client, address, {f"i{first.indicator_id}-value": "580"}, button="Save").accepted()
    assert IndicatorReading.objects.waiting().get().value == 580


def test_queue_shows_only_the_correction(correct, judge):
    correction = correct()
    page = judge.open(url("verify_desk"))
    assert page.tree.xpath("//article/@id") == [f"e{correction.pk}"]
    assert "Replaces 85" in page.text


def test_queue_asks_on_returning(correct, judge):
    assert CHOOSE in review_return(judge, correct()).text


@pytest.mark.parametrize(
    ("choice", "words", "left"), [("withdraw", "will be withdrawn too", []), ("restore", "will count again", [85])]
)
def test_queue_follows_the_choice(correct, judge, choice, words, left):
    review = review_return(judge, correct(), choice)
    assert words in review.text
    confirm(review).accepted()
    assert waiting() == left


def test_choice_holds_only_for_the_rows_shown(correct, judge, facilitator):
    middle = correct(70)
    review = review_return(judge, correct(), "restore")
    returns.withdraw_report(row=middle, reason="Wrong row", by=facilitator)
    assert "Choose again" in confirm(review).text
    assert waiting() == [58]


def test_open_page_holds_the_replaced_row(typo, correct, judge):
    review = review_return(judge, typo)
    correct()
    assert "a later report for the same date replaced this one" in confirm(review).text
    assert not typo.verifications.exists()


def test_withdrawal_names_what_comes_back(correct, clerk):
    assert "The earlier figure for this date, 85" in clerk.open(url("progressentry_withdraw", correct().pk)).text


@pytest.mark.parametrize("where", ["list", "record"])
def test_returning_a_stored_verified_correction_asks(typo, judge, where):
    entry = build.entry(typo.activity, 58, as_of=DAY, verified=58)
    address, values = {
        "list": (url("plan_verified", typo.plan.pk), {"row": f"activity-{entry.pk}"}),
        "record": (url("progressentry_verdict", entry.pk), {"verdict": "returned"}),
    }[where]
    page = submit_form(judge.client, address, values | {"reason": "Wrong photo"})
    assert CHOOSE in page.text
    page.form("reason").submit(earlier_choice(page, "withdraw")).accepted()
    assert not ProgressEntry.objects.counting().exists()


@pytest.mark.parametrize("is_verified", [False, True])
def test_histories_say_replaced(typo, correct, clerk, supervisor, is_verified):
    correction = correct()
    if is_verified:
        services.verify_entry(entry=correction, by=supervisor)
    public = clerk.open(reverse("reports:plan_history", args=[1403, typo.plan.number]))
    assert "Replaced" in public.tree.get_element_by_id(f"entry-{typo.pk}").text_content()
    assert clerk.open(url("activity_progress", typo.activity_id)).text.count("Replaced") == 1
    assert "Replaced" in clerk.open(url("progressentry_change", typo.pk)).text


def test_api_counts_replaced_as_returned(correct, plan, client):
    correct()
    first = desk.reading(plan, "850")
    build.reading(first.indicator, 580, as_of=DAY)
    for table in ("entries", "readings"):
        rows = client.get(f"/api/v1/{table}").json()["rows"]
        assert [(row["verdict"], row["replaced"]) for row in rows] == [("returned", True), ("waiting", False)]
        assert len(client.get(f"/api/v1/{table}?verdict=waiting").json()["rows"]) == 1


def test_import_inherits_and_says_so(typo, upload):
    preview = upload(58)
    assert "replace an unverified figure" in preview.text
    files.confirm(preview)
    entry = ProgressEntry.objects.waiting().get()
    assert (entry.narrative, entry.obstacle) == ("Held the workshop", "No hall")
    assert entry.evidence.count() == 1


def test_undo_restores_the_first(typo, upload, clerk):
    files.undo(clerk, files.confirm(upload(58)))
    assert waiting() == [85]


def test_verifying_an_import_withdraws_the_first(typo, upload, judge):
    batch = files.confirm(upload(58))
    judge.open(files.review_url(batch)).form("entry").submit().accepted()
    assert typo.verifications.get().is_replacement


@pytest.mark.parametrize(("choice", "left"), [("withdraw", []), ("restore", [85])])
def test_returning_an_import_asks_once(typo, upload, judge, choice, left):
    batch = files.confirm(upload(58))
    page = submit_form(judge.client, url("import_return", batch.pk), {"reason": "Wrong month"})
    assert CHOOSE in page.text
    page.form("reason").submit(earlier_choice(page, choice)).accepted()
    assert waiting() == left


@pytest.mark.parametrize(("answer", "left"), [("keep", [58]), ("record", [85])])
def test_old_sheet_asks_before_undoing_a_correction(correct, upload, answer, left):
    correct()
    page = upload(85)
    assert not page.find_form(button=("act", "write"))
    (name,) = page.tree.xpath("//select[contains(@name, 'corrected')]/@name")
    page = files.answer(page, {name: answer})
    if page.find_form(button=("act", "write")):
        files.confirm(page)
    assert waiting() == left
