"""The layout of a period's PDF, Word file, slides and picture."""

import io
import re

import pytest
from django.utils import translation
from openpyxl import load_workbook
from PIL import Image

from council.models import ProgramYear
from editions.documents.interim import files
from editions.documents.interim.caption import caption
from persian.digits import to_latin
from persian.jalali import format_day, today
from tests.council.pdf_text import OBJECT, stream_of, text_of
from tests.editions.periods.build_periods import (
    AUTUMN,
    approval,
    as_text,
    document_of,
    picture_of,
    reported,
    sections_of,
    slides_of,
    verified,
    work,
)
from tests.reports.build_year import day
from tests.support import build
from tests.support.word_text import Word

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
LONG = "نمایشگاه برگزار شد و قرارداد بسته شد. " * 100
ONE_DAY = (None, day(9, 30))


def two_reports(activity, percent, record=verified, **fields):
    record(activity, 10, day(6, 31))
    record(activity, percent, day(9, 30), **fields)


@pytest.fixture
def nine_plans():
    """All late, with long titles and texts."""
    for weight in (12, *[11] * 8):
        activity = work(weight)
        activity.plan.title = LONG[:200]
        activity.plan.title_en = ""
        activity.plan.save()
        two_reports(activity, 30, narrative=LONG, obstacle=LONG, corrective_action=LONG)
        build.payment(build.funding(activity.plan, 1_000_000, decision=approval()), paid_on=day(8, 1))


@pytest.fixture
def many_plans():
    """Of twenty plans, the last three are late."""
    for percent in [*range(90, 73, -1), 30, 20, 15]:
        two_reports(work(5), percent, narrative=f"Reached {percent}")


def squeezed(text):
    return re.sub(r"[\s\u2066-\u2069]", "", text)


@pytest.mark.parametrize("days", [AUTUMN, ONE_DAY])
def test_every_file_says_when_it_was_prepared(days):
    two_reports(work(), 70)
    document = document_of(days)

    texts = [
        text_of(files.state_pdf(document)),
        text_of(files.state_slides(document)),
        Word(files.state_word(document)).text(),
        as_text(picture_of(document)),
        caption(document),
    ]

    for text in texts:
        assert squeezed(f"Prepared on {format_day(today())}.") in squeezed(text)


def test_workbook_says_when_it_was_prepared():
    work()

    book = load_workbook(io.BytesIO(files.state_workbook(document_of(ONE_DAY))))

    assert f"Prepared on {format_day(today())}." in str(list(book["About this file"].values))


def test_page_one_holds_nine_plans(nine_plans):
    with translation.override("fa"):
        text = to_latin(text_of(files.state_pdf(document_of(AUTUMN))))

    first_page = text.partition("صفحه 1 /")[0]
    assert first_page.count("+20") == 11
    assert "اقدام اصلاحی" not in first_page


@pytest.mark.parametrize("language", ["fa", "en"])
def test_slides_have_no_small_text(nine_plans, language):
    with translation.override(language):
        content = files.state_slides(document_of(AUTUMN))

    streams = b"".join(stream_of(body) for _number, body in OBJECT.findall(content))
    assert min(map(float, re.findall(rb"/\w+ ([\d.]+) Tf", streams))) >= 18
    assert b"/MediaBox[0 0 960 540]" in content


def test_empty_slides_are_left_out():
    two_reports(work(), 75)

    assert list(sections_of(document_of(AUTUMN))) == ["Action plans"]


def test_many_plans_detail_only_the_late(many_plans):
    sections = sections_of(document_of(AUTUMN))

    assert re.findall(r"Project (\d+)", sections["Action plans"]) == ["18", "19", "20"]
    assert "20 action plans" in sections["Action plans"]
    assert re.findall(r"Reached (\d+)", sections["Work done in this period"]) == ["30", "20", "15"]
    assert "Only the late plans are shown." in sections["Work done in this period"]


def test_picture_shows_fifteen_furthest_behind(many_plans):
    picture = picture_of(document_of(AUTUMN))

    assert re.findall(r"Project (\d+)", as_text(picture["rows"])) == [str(number) for number in range(20, 5, -1)]
    assert picture["notes"][0] == "The 15 of 20 plans that are furthest behind."


def test_picture_leads_with_the_years_figure():
    two_reports(work(), "41.7", reported)

    picture = picture_of(document_of(AUTUMN))

    assert picture["lead"]["figure"] == "41.7%"
    assert picture["lead"]["name"] == "Progress in 2024/25 (reported, not verified)"
    assert "+31.7 points in this period" in as_text(picture["rows"])


def test_every_unverified_slide_says_so():
    two_reports(work(), 40, reported)

    content = files.state_slides(document_of(AUTUMN))

    assert text_of(content).count("Not verified") == content.count(b"/MediaBox")


def test_picture_suits_a_messenger(nine_plans):
    with translation.override("fa"):
        picture = Image.open(io.BytesIO(files.state_picture(document_of(AUTUMN))))

    assert picture.format == "PNG"
    assert picture.width == 1080
    assert picture.height <= 2560


def test_one_days_slides_compare_nothing():
    two_reports(work(), 40, narrative="Fair held")

    text = as_text(slides_of(document_of(ONE_DAY)))

    assert "40.0%" in text
    assert "period" not in text
    assert "Fair held" not in text


def test_persian_word_file_runs_right_to_left(nine_plans):
    with translation.override("fa"):
        word = Word(files.state_word(document_of(AUTUMN)))

    assert word.wrong_directions() == []


@pytest.mark.parametrize(
    ("state", "sentence"),
    [
        (ProgramYear.State.PLANNING, "This year’s plans are not recorded"),
        (ProgramYear.State.RUNNING, "None of the year’s action plans was in force"),
    ],
)
def test_year_without_plans_has_every_file(state, sentence):
    build.year(state=state)
    document = document_of(AUTUMN)

    assert sentence in text_of(files.state_pdf(document))
    assert sentence in text_of(files.state_slides(document))
    assert files.state_picture(document).startswith(b"\x89PNG")


def test_markup_in_texts_stays_text():
    typed = '#panic("x") $a$ <b> \U0001f600'
    two_reports(work(title_en=typed), 30, narrative=typed, obstacle=typed)

    text = text_of(files.state_slides(document_of(AUTUMN)))

    assert squeezed(text).count('#panic("x")$a$<b>') == 4


def test_caption_is_a_few_lines():
    two_reports(work(), 75)

    lines = caption(document_of(AUTUMN)).replace("\u2066", "").replace("\u2069", "").splitlines()

    assert lines[1] == "Cluster status report, 22 September 2024 to 20 December 2024"
    assert "75.0% done" in lines[2]
    assert lines[3] == "Change in this period: +65.0 percentage points."
