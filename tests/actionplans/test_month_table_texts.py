"""The earlier texts that a new figure publishes again are in the table's boxes, where they can be edited or ended."""

import datetime as dt
from decimal import Decimal

import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile

from actionplans.domain.progress.obstacles import ENDED
from actionplans.models import IndicatorReading
from tests.actionplans.build_desk import PDF, dated_plan, entries
from tests.simulation.browser import Browser
from tests.support import build

pytestmark = pytest.mark.django_db
URL = "/en/admin/actionplans/progress/?year=1403"
DAY = dt.date(2024, 10, 21)  # 59% is planned
EARLIER = dt.date(2024, 9, 21)
TYPO = "Progress reached 98 percent"
REASONS = {"obstacle": "The bank has not paid", "corrective_action": "A letter to the bank"}


@pytest.fixture
def office(facilitator):
    with time_machine.travel("2024-11-10T10:00+03:30"):
        yield Browser(facilitator, lambda: None)


@pytest.fixture
def activity(office):
    return dated_plan("100")[1][0]


def save(page, activity, **boxes):
    return page.form("as_of").submit({f"a{activity.pk}-{name}": value for name, value in boxes.items()})


def box(page, activity, name):
    return page.form("as_of").values[f"a{activity.pk}-{name}"][0]


def newest(activity):
    return activity.entries.latest("pk")


def public_text():
    return Browser(None, lambda: None).open("/en/progress/1403/plans/").text


def test_correction_shows_its_text(office, activity):
    build.entry(activity, Decimal(98), as_of=DAY, narrative=TYPO)
    page = office.open(URL)
    assert box(page, activity, "narrative") == TYPO
    save(page, activity, percent="89")
    assert newest(activity).narrative == TYPO


@pytest.mark.parametrize("has_file", [False, True])
def test_emptied_text_is_not_inherited(office, activity, has_file):
    build.entry(activity, Decimal(98), as_of=DAY, narrative=TYPO)
    file = SimpleUploadedFile("list.pdf", PDF) if has_file else None
    save(office.open(URL), activity, percent="89", narrative="", evidence=file)
    assert entries(activity) == [98, 89]
    assert newest(activity).narrative == ""


def test_last_months_text_is_not_offered(office, activity):
    build.entry(activity, Decimal(50), as_of=EARLIER, narrative=TYPO)
    assert box(office.open(URL), activity, "narrative") == ""


def test_correction_under_a_typed_date_asks(office, activity):
    build.entry(activity, Decimal(98), as_of=EARLIER, narrative=TYPO)
    values = {f"a{activity.pk}-percent": "89", "as_of": EARLIER.isoformat()}
    page = office.open(URL).form("as_of").submit(values, twice=True)
    assert box(page, activity, "narrative") == TYPO
    assert entries(activity) == [98]
    save(page, activity, narrative="")
    assert newest(activity).percent == 89
    assert newest(activity).narrative == ""


def test_withdrawn_typos_text_is_shown_first(office, activity):
    typo = build.entry(activity, Decimal(98), as_of=EARLIER, narrative=TYPO)
    page = save(office.open(URL), activity, percent="89")
    page = save(page, activity, **{f"typo-progressentry-{typo.pk}": "on"})
    assert box(page, activity, "narrative") == TYPO
    assert not typo.verifications.exists()
    save(page, activity, narrative="Progress reached 89 percent")
    assert newest(activity).narrative == "Progress reached 89 percent"
    assert typo.verifications.get().is_withdrawal


def test_inherited_fall_reason_is_shown_first(office, activity):
    build.entry(activity, Decimal(90), as_of=EARLIER, verified=90)
    build.entry(activity, Decimal(70), as_of=DAY, fall_reason="Down to 70")
    page = save(office.open(URL), activity, percent="75")
    assert box(page, activity, "fall_reason") == "Down to 70"
    page = save(page, activity, fall_reason="")
    assert "Explain why progress has decreased." in page.text
    assert entries(activity) == [90, 70]


def test_corrected_reading_shows_its_note(office, activity):
    indicator = build.indicator(activity.plan)
    facts = {"as_of": DAY, "recorded_by": build.user(), "is_automatic": False}
    IndicatorReading.objects.create(indicator=indicator, value=98, note="98 orders", **facts)
    form = office.open(URL).form("as_of")
    assert form.values[f"i{indicator.pk}-note"] == ["98 orders"]
    form.submit({f"i{indicator.pk}-value": "89", f"i{indicator.pk}-note": ""})
    assert list(indicator.readings.values_list("value", "note")) == [(89, ""), (98, "98 orders")]


def test_row_lists_what_it_publishes_again(office, activity):
    build.entry(activity, Decimal(10), as_of=EARLIER, obstacle_en="Unpaid", **REASONS)
    page = office.open(URL)
    assert page.tree.xpath("//*[@class='carried']//bdi/text()") == [*REASONS.values(), "Unpaid"]
    save(page, activity, percent="20")
    assert newest(activity).obstacle == REASONS["obstacle"]
    assert newest(activity).obstacle_en == "Unpaid"


def test_obstacle_outlasts_a_silent_report(office, activity):
    build.entry(activity, Decimal(10), as_of=build.APPROVAL_DAY, **REASONS)
    build.entry(activity, Decimal(15), as_of=EARLIER)
    assert box(office.open(URL), activity, "obstacle") == REASONS["obstacle"]


@pytest.mark.parametrize("name", REASONS)
@pytest.mark.parametrize("text", ["", "ندارد", "None", "-"])
def test_reason_ends_while_still_behind(office, activity, name, text):
    build.entry(activity, Decimal(10), as_of=EARLIER, **REASONS)
    [other] = REASONS.keys() - {name}
    page = save(office.open(URL), activity, percent="20", **{name: text})
    assert getattr(newest(activity), name) == ENDED
    assert box(page, activity, name) == ""
    assert box(page, activity, other) == REASONS[other]


def test_ended_obstacle_leaves_the_public_page(office, activity):
    build.entry(activity, Decimal(10), as_of=EARLIER, **REASONS)
    assert REASONS["obstacle"] in public_text()
    save(office.open(URL), activity, percent="20", obstacle="")
    assert REASONS["obstacle"] not in public_text()


def test_emptied_box_alone_asks_for_the_figure(office, activity):
    build.entry(activity, Decimal(10), as_of=EARLIER, **REASONS)
    page = save(office.open(URL), activity, obstacle="")
    assert "also enter the value or tick “unchanged”" in page.text
    save(page, activity, same="on")
    assert newest(activity).obstacle == ENDED


def test_emptied_row_blocks_no_other(office, activity):
    _plan, (other,) = dated_plan("100")
    build.entry(activity, Decimal(10), as_of=DAY, narrative=TYPO, **REASONS)
    emptied = {f"a{activity.pk}-{name}": "" for name in ("narrative", *REASONS)}
    office.open(URL).form("as_of").submit(emptied | {f"a{other.pk}-percent": "60"})
    assert entries(activity) == [10]
    assert entries(other) == [60]


def test_box_that_was_empty_ends_nothing(office, activity):
    save(office.open(URL), activity, percent="60")
    assert newest(activity).obstacle == ""
