"""A figure that is worse than an unverified one of an earlier day asks what happened."""

import datetime as dt

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from actionplans import services
from actionplans.importing.falls import ask_about_falls
from actionplans.models import Indicator, IndicatorReading, MonthLock, ProgressEntry
from tests.actionplans import build_desk as desk
from tests.actionplans.lead_files import build_year, collect, filled
from tests.actionplans.progress_files import answer, boxes, confirm, press_import
from tests.simulation.browser import Browser, words_of
from tests.spreadsheets.sheets import xlsx
from tests.support import build
from tests.support.forms import submit_form

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "plan")]
KHORDAD = dt.date(2024, 6, 20)
TIR = dt.date(2024, 7, 21)
MORDAD = dt.date(2024, 8, 21)
SHAHRIVAR = dt.date(2024, 9, 21)


@pytest.fixture(scope="module")
def running(shared):
    return build_year()


@pytest.fixture
def activity(plan):
    return plan.activities.get(title="Survey")


@pytest.fixture
def indicator(plan):
    return plan.indicators.get(title="Buyers")


@pytest.fixture
def clerk(facilitator):
    browser = Browser(facilitator, lambda: None)
    browser.sign_in()
    return browser


@pytest.fixture
def typo(activity):
    entry = build.entry(activity, 97, as_of=MORDAD, narrative="Held the workshop")
    desk.evidence(entry)
    return entry


@pytest.fixture
def type_in(clerk, plan):
    url = f"{desk.plan_url(plan, 'en')}?as_of=1403-06-31"
    return lambda values: submit_form(clerk.client, url, values, button="Save")


@pytest.fixture
def report(type_in, activity):
    return lambda percent: type_in({f"a{activity.pk}-percent": str(percent)})


@pytest.fixture
def read(type_in, indicator):
    return lambda value: type_in({f"i{indicator.pk}-value": str(value)})


@pytest.fixture
def upload_readings(clerk):
    def upload(*rows):
        content = xlsx([["Indicator", "As of", "Value"], *(["Buyers", *row] for row in rows)])
        file = SimpleUploadedFile("readings.xlsx", content)
        return clerk.post(reverse("admin:actionplans_indicatorreading_import"), {"file": file})

    return upload


def ticks(page):
    """The name of each earlier figure's box, by the figure."""
    found = page.tree.xpath("//fieldset[@class='fall']//input[@type='checkbox']")
    return {words_of(box.getparent()).partition(",")[0]: box.name for box in found}


def choose(page, choice, *figures):
    name = page.tree.xpath("//fieldset[@class='fall']//input[@type='radio']/@name")[0]
    return {name: choice} | {ticks(page)[figure]: "on" for figure in figures}


def send_again(page, values, *, twice=False):
    return page.form(button=("act", "save")).submit(values | {"act": "save"}, twice=twice)


def standing(model=ProgressEntry):
    rows = model.objects.counting().not_replaced().order_by("as_of", "pk")
    return list(rows.values_list("percent" if model is ProgressEntry else "value", flat=True))


def test_each_figure_has_its_own_empty_tick(activity, report):
    for percent, day in ((5, KHORDAD), (40, TIR), (60, MORDAD)):
        build.entry(activity, percent, as_of=day)
    page = report(8)
    assert list(ticks(page)) == ["60%", "40%"]
    assert page.tree.xpath("//fieldset[@class='fall']//input[@checked]") == []
    assert standing() == [5, 40, 60]


def test_ticked_figure_is_withdrawn_and_passes_on(typo, report, supervisor):
    page = report(79)
    with_text = send_again(page, choose(page, "earlier", "97%"), twice=True)
    send_again(with_text, {}, twice=True).accepted()

    correction = ProgressEntry.objects.counting().get()
    assert (correction.as_of, correction.narrative) == (SHAHRIVAR, "Held the workshop")
    assert correction.evidence.get().file == typo.evidence.get().file
    assert typo.verifications.get().undo_label == "Entered by mistake"

    services.return_entry(entry=correction, by=supervisor, reason="No evidence")
    assert standing() == []


def test_several_typos_pass_on_all_their_words(typo, report):
    desk.evidence(build.entry(typo.activity, 95, as_of=TIR, narrative="Rented the hall"), "hall.pdf")
    page = report(79)
    with_text = send_again(page, choose(page, "earlier", "97%", "95%"))
    send_again(with_text, {}).accepted()
    correction = ProgressEntry.objects.counting().get()
    assert correction.narrative == "Rented the hall\nHeld the workshop"
    assert correction.evidence.count() == 2


def test_unticked_figure_stays_and_needs_a_reason(typo, report):
    build.entry(typo.activity, 85, as_of=TIR)
    page = report(79)
    page = send_again(page, choose(page, "earlier", "97%"))
    assert "Explain why progress has decreased." in page.text
    assert standing() == [85, 97]

    with_text = send_again(page, {f"a{typo.activity_id}-fall_reason": "Recount"})
    send_again(with_text, {}).accepted()
    assert standing() == [85, 79]


def test_real_fall_withdraws_nothing(typo, report):
    page = report(79)
    send_again(page, choose(page, "real") | {f"a{typo.activity_id}-fall_reason": "A wall fell"}).accepted()
    assert standing() == [97, 79]


def test_wrong_new_figure_is_not_recorded(typo, report):
    page = report(79)
    page = send_again(page, choose(page, "new") | {f"a{typo.activity_id}-fall_reason": "A typo"})
    assert "Enter the right figure" in page.text

    send_again(page, {f"a{typo.activity_id}-percent": "99"}).accepted()
    assert standing() == [97, 99]


@pytest.mark.parametrize(
    ("choice", "figures", "error"), [("earlier", [], "Tick each earlier figure"), ("real", ["97%"], "Untick it")]
)
def test_contradiction_is_refused(typo, report, choice, figures, error):
    page = report(79)
    page = send_again(page, choose(page, choice, *figures) | {f"a{typo.activity_id}-fall_reason": "Recount"})
    assert error in page.text
    assert standing() == [97]


def test_answer_holds_only_for_the_figure_shown(typo, report):
    page = report(79)
    row = {f"a{typo.activity_id}-percent": "70", f"a{typo.activity_id}-fall_reason": "Recount"}
    assert "Choose why this figure is worse" in send_again(page, choose(page, "real") | row).text


def test_verified_figure_is_not_doubted(activity, report):
    build.entry(activity, 99, as_of=TIR)
    build.entry(activity, 97, as_of=MORDAD, verified=97)
    page = report(79)
    assert ticks(page) == {}
    assert "Explain why progress has decreased." in page.text


def test_explained_fall_is_not_asked_again(activity, report):
    build.entry(activity, 97, as_of=TIR)
    build.entry(activity, 79, as_of=MORDAD, fall_reason="A wall fell")
    report(85).accepted()
    assert standing() == [97, 79, 85]


def test_figure_that_the_typo_replaced_stays_away(activity, report):
    build.entry(activity, 9, as_of=MORDAD)
    build.entry(activity, 97, as_of=MORDAD)
    page = report(79)
    send_again(page, choose(page, "earlier", "97%")).accepted()
    assert standing() == [79]


def test_closed_month_must_be_reopened(typo, report, facilitator):
    month = {"year": typo.plan.year, "month": 5, "by": facilitator}
    MonthLock.objects.create(**month)
    page = report(79)
    page = send_again(page, choose(page, "earlier", "97%"))
    assert "reopen that month first" in page.errors[-1]
    with pytest.raises(ValidationError, match="reopen that month"):
        services.record_entry(activity=typo.activity, as_of=SHAHRIVAR, percent=79, typos=[typo.pk], by=facilitator)

    MonthLock.objects.create(**month, is_locked=False, reason="A typo")
    with_text = send_again(page, {})
    send_again(with_text, {}).accepted()
    assert standing() == [79]


def test_services_have_no_default(typo, indicator, facilitator):
    build.reading(indicator, 50, as_of=MORDAD)
    entry = {"activity": typo.activity, "percent": 79, "fall_reason": "Recount"}
    facts = {"as_of": SHAHRIVAR, "by": facilitator}
    with pytest.raises(ValidationError, match="Choose why"):
        services.record_entry(**entry, **facts)
    with pytest.raises(ValidationError, match="Choose why"):
        services.record_entries(year=typo.plan.year, entries=[ProgressEntry(**entry)], **facts)
    with pytest.raises(ValidationError, match="Choose why"):
        services.record_reading(indicator=indicator, value=5, **facts)


def test_figure_verified_meanwhile_is_not_withdrawn(typo, facilitator, supervisor):
    services.verify_entry(entry=typo, by=supervisor)
    facts = {"as_of": SHAHRIVAR, "percent": 79, "fall_reason": "Recount", "by": facilitator}
    with pytest.raises(ValidationError, match="have changed"):
        services.record_entry(activity=typo.activity, typos=[typo.pk], **facts)


@pytest.mark.parametrize(
    ("direction", "value", "asks"), [("up", 5, True), ("up", 55, False), ("down", 5, False), ("down", 55, True)]
)
def test_indicator_asks_by_its_direction(indicator, read, direction, value, asks):
    Indicator.objects.filter(pk=indicator.pk).update(direction=direction)
    build.reading(indicator, 50, as_of=MORDAD)
    assert bool(ticks(read(value))) == asks


def test_mistyped_reading_needs_no_note(indicator, read):
    build.reading(indicator, 50, as_of=MORDAD, note="From the register")
    page = read(5)
    with_text = send_again(page, choose(page, "earlier", "50"))
    send_again(with_text, {}).accepted()
    assert IndicatorReading.objects.counting().get().note == "From the register"


def test_real_drop_still_needs_a_note(indicator, read):
    build.reading(indicator, 50, as_of=MORDAD)
    page = read(5)
    assert "explain the fall in a note" in send_again(page, choose(page, "real")).text


def test_automatic_count_is_not_doubted(indicator, read):
    build.reading(indicator, 50, as_of=MORDAD, is_automatic=True)
    assert ticks(read(5)) == {}


def test_progress_import_waits_for_the_answer(typo, clerk):
    page = collect(clerk, filled(clerk, typo.plan.lead, Survey=[79]))
    page = press_import(page, {boxes(page, "fall_reason")[0]: "Recount"})
    assert "Choose why this figure is worse" in page.text
    assert standing() == [97]

    confirm(page, choose(page, "real"))
    assert standing() == [97, 79]


def test_progress_import_shows_what_it_inherits(typo, clerk):
    page = collect(clerk, filled(clerk, typo.plan.lead, Survey=[79]))
    page = press_import(page, choose(page, "earlier", "97%"))
    assert "Held the workshop" in page.text
    assert standing() == [97]

    confirm(page)
    correction = ProgressEntry.objects.counting().get()
    assert (correction.percent, correction.narrative) == (79, "Held the workshop")
    assert correction.evidence.exists()


def test_import_can_untick_a_figure(typo, clerk):
    page = collect(clerk, filled(clerk, typo.plan.lead, Survey=[79]))
    page = answer(page, choose(page, "earlier", "97%"))
    page = answer(page, choose(page, "real") | {ticks(page)["97%"]: None})
    confirm(page, {boxes(page, "fall_reason")[0]: "Recount"})
    assert standing() == [97, 79]


def test_import_leaves_out_a_wrong_new_figure(typo, clerk):
    page = collect(clerk, filled(clerk, typo.plan.lead, Survey=[79], Fair=[30]))
    confirm(page, choose(page, "new"))
    assert standing() == [97, 30]


def test_one_answer_is_not_for_all_rows(typo, indicator, clerk):
    build.reading(indicator, 50, as_of=MORDAD)
    page = collect(clerk, filled(clerk, typo.plan.lead, Survey=[79, "Done"], Buyers=[5]))
    page = press_import(page, {ticks(page)["97%"]: "on"})
    assert "Answer the open questions" in page.text

    confirm(page, {ticks(page)["50"]: "on"})
    assert standing() == [79]
    assert standing(IndicatorReading) == [5]


@pytest.mark.parametrize(
    ("choice", "figures", "values"), [("real", [], [50, 5, 55]), ("new", [], [50, 55]), ("earlier", ["50"], [5, 55])]
)
def test_import_of_readings_asks(indicator, upload_readings, choice, figures, values):
    build.reading(indicator, 50, as_of=TIR)
    page = press_import(upload_readings(["1403/06/31", 55], ["1403/05/31", 5]))
    assert standing(IndicatorReading) == [50]

    confirm(answer(page, choose(page, choice, *figures)))
    assert standing(IndicatorReading) == values


def test_series_in_one_file_asks_once(indicator, upload_readings):
    build.reading(indicator, 50, as_of=TIR)
    page = upload_readings(["1403/05/31", 20], ["1403/06/31", 10])
    assert len(page.tree.xpath("//fieldset[@class='fall']")) == 1
    confirm(page, choose(page, "real"))
    assert standing(IndicatorReading) == [50, 20, 10]


def test_questions_cost_no_query_per_row(plan):
    activities = list(plan.activities.all())
    for activity in activities:
        build.entry(activity, 97, as_of=MORDAD)
    rows = [ProgressEntry(activity=activity, as_of=SHAHRIVAR, percent=5) for activity in activities]
    with CaptureQueriesContext(connection) as one:
        ask_about_falls(rows[:1], {})
    with CaptureQueriesContext(connection) as both:
        assert all(ask_about_falls(rows, {}))
    assert len(both) == len(one)
