"""The words and files of a withdrawn, undone or replaced report are not public. Its figure, date and label are."""

import datetime as dt

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from actionplans import services
from actionplans.models import Evidence, IndicatorReading, ProgressEntry
from actionplans.services import returns
from actionplans.services.progress import Attachment
from tests.actionplans import build_desk as desk
from tests.actionplans.lead_files import build_year, collect, filled
from tests.actionplans.progress_files import confirm, undo
from tests.simulation.browser import Browser
from tests.support.forms import submit_form
from tests.support.static_copy import make_copy

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "plan")]
DAY = dt.date(2024, 9, 21)
HISTORY = "/en/progress/1403/plans/1/history/"
SURFACES = [
    "/en/progress/1403/",
    "/en/progress/1403/plans/1/",
    HISTORY,
    f"{HISTORY}?reports=all",
    "/en/search/?q=Zqwords",
    "/api/v1/entries",
    "/api/v1/readings",
    "/open-data/entries.csv",
    "/open-data/entries.json",
    "/open-data/readings.csv",
]
TEXTS = ("narrative", "obstacle", "obstacle_en", "corrective_action", "corrective_action_en", "fall_reason")
WORDS = "Zqwords of Reza"


@pytest.fixture(scope="module")
def running(shared):
    return build_year()


@pytest.fixture
def clerk(facilitator):
    return Browser(facilitator, lambda: None)


@pytest.fixture
def visitor():
    return Browser(None, lambda: None)


def attach(content=b""):
    return [Attachment(SimpleUploadedFile("scan.pdf", desk.PDF + content), caption=WORDS, is_public=True)]


@pytest.fixture(params=["report", "reading"])
def row(request, plan, facilitator):
    facts = {"as_of": DAY, "by": facilitator, "files": attach()}
    if request.param == "reading":
        return services.record_reading(indicator=plan.indicators.get(title="Buyers"), value=37, note=WORDS, **facts)
    texts = dict.fromkeys(TEXTS, WORDS)
    return services.record_entry(activity=plan.activities.get(title="Survey"), percent=37, **texts, **facts)


def correct(row, *, text="", files=()):
    facts = {"as_of": DAY, "by": row.recorded_by, "files": files}
    if isinstance(row, ProgressEntry):
        return services.record_entry(activity=row.activity, percent=38, narrative=text, **facts)
    return services.record_reading(indicator=row.indicator, value=38, note=text, **facts)


def replace(row):
    return correct(row, text="Asked firms", files=[SimpleUploadedFile("other.pdf", desk.PDF + b"other")])


def withdraw(row, clerk):
    clerk.sign_in()
    url = reverse(f"admin:actionplans_{row._meta.model_name}_withdraw", args=[row.pk])
    submit_form(clerk.client, url, {"reason": "Wrong row"}).accepted()


def showing(browser):
    return [url for url in SURFACES if WORDS in browser.open(url).source]


def opens_file(browser, row):
    return browser.get(reverse("filing:file", args=[row.evidence.get().file_id])).status == 200


def test_standing_row_is_public(row, visitor):
    assert len(showing(visitor)) >= 4
    assert opens_file(visitor, row)


def test_withdrawn_row_keeps_only_its_figure(row, clerk, visitor):
    withdraw(row, clerk)
    history = visitor.open(HISTORY).text
    assert showing(visitor) == []
    assert not opens_file(visitor, row)
    assert "Reported 37" in history
    assert "Entered by mistake" in history
    assert "Wrong row" in history


def test_replaced_row_keeps_only_its_figure(row, visitor):
    replace(row)
    assert showing(visitor) == []
    assert not opens_file(visitor, row)
    assert "Reported 37" in visitor.open(HISTORY).text


def test_staff_read_it_whole(row, clerk):
    withdraw(row, clerk)
    history = clerk.open(HISTORY).text
    assert f"Evidence: {WORDS}" in history
    assert history.count(WORDS) > 2
    assert "Visitors do not see its texts and files." in history
    assert opens_file(clerk, row)


def test_returned_row_stays_public(row, supervisor, visitor):
    returns.change_verdict(row=row, figure=None, reason="No evidence", by=supervisor)
    assert HISTORY in showing(visitor)
    assert opens_file(visitor, row)


def test_inherited_words_and_file_stay_public(row, visitor):
    correction = correct(row)
    assert HISTORY in showing(visitor)
    assert opens_file(visitor, correction)


def test_words_return_with_their_report(row, clerk, visitor):
    withdraw(replace(row), clerk)
    assert HISTORY in showing(visitor)
    assert opens_file(visitor, row)


@pytest.fixture
def batch(clerk, plan):
    return confirm(collect(clerk, filled(clerk, plan.lead, Survey=[20, WORDS, WORDS, WORDS], Buyers=[12, WORDS])))


def test_undone_import_takes_its_words(batch, clerk, visitor):
    assert {"/open-data/entries.csv", "/api/v1/readings"} <= set(showing(visitor))
    undo(clerk, batch)
    assert showing(visitor) == []
    assert ProgressEntry.objects.get().narrative == WORDS
    assert IndicatorReading.objects.get().note == WORDS


@pytest.mark.long
def test_website_copy_has_none_of_it(row, clerk):
    withdraw(row, clerk)
    copy = make_copy()
    assert copy.containing("Wrong row")
    assert copy.containing(WORDS) == []
    assert desk.PDF not in map(copy.read, copy.names)
    assert Evidence.objects.get().is_public
