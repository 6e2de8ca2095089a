"""An amount in new rials is refused, wherever the file names that unit."""

import pytest

from spreadsheets.importing.money import NEW_RIALS, names_new_currency
from tests.spreadsheets.importers import SKILLS, TRAINED, TVTO, Wizard
from tests.spreadsheets.importing_fixtures import desk
from tests.spreadsheets.workbooks import Formatted, Page

__all__ = ["desk"]  # a fixture
NEW, DAY = "هزار ریال جدید", "1403/10/05"
PLANS, ROW = ["برنامه", "فعالیت", "تأمین‌کننده", "بودجه"], ["آموزش", "دوره", TVTO, 250]
READINGS = ["شاخص", "تاریخ", "مقدار"]
FILES = {
    "heading": ("plans", [[*PLANS[:3], f"بودجه ({NEW})"], ROW]),
    "title": ("plans", [[f"ارقام به {NEW}"], PLANS, ROW]),
    "footnote": ("plans", [PLANS, ROW, [f"مبالغ به {NEW} است"]]),
    "subheading": ("plans", Page([PLANS, ROW, [f"به {NEW}"], ROW], merged=["A3:D3"])),
    "row of units": ("plans", [PLANS, [None, None, None, NEW], ROW]),
    "sheet name": ("plans", Page([PLANS, ROW], NEW)),
    "unit column": ("plans", [[*PLANS, "واحد پول"], [*ROW, NEW]]),
    "unit column's heading": ("plans", [[*PLANS, "واحد پول (ریال جدید)"], [*ROW, "هزار ریال"]]),
    "format": ("plans", [PLANS, ROW, [*ROW[:3], Formatted(250, f'0 "{NEW}"', "")]]),
    "payment": ("payments", [["برنامه", "تأمین‌کننده", "تاریخ", "Amount (new rials)"], [SKILLS, TVTO, DAY, 250]]),
    "reading": ("readings", [READINGS, ["فروش", DAY, f"250 {NEW}"]]),
    "reading's heading": ("readings", [[*READINGS[:2], f"مقدار ({NEW})"], ["فروش", DAY, 250]]),
    "reading's title": ("readings", [[f"ارقام به {NEW}"], READINGS, ["فروش", DAY, 250]]),
    "reading's unit": ("readings", [[*READINGS, "واحد سنجش"], ["فروش", DAY, 250, NEW]]),
}


@pytest.mark.parametrize(
    "text",
    ["ريال جديد", "میلیون\u200cریال\u200cجدید", "هزارریال جدید", "ریال (جدید)", "ریال\u200cهای جدید", "تومان نو",
     "250ریال جدید", "New Rials", "thousand new Iranian rials", "IRR (new)", "هزار ریال-جدید", "هزار ریال، جدید",
     "ریال (واحد جدید)", "ریال ایران جدید", "new-rial"],
)  # fmt: skip
def test_spellings_are_known(text):
    assert names_new_currency(text)


@pytest.mark.parametrize(
    "text",
    ["ریال", "سریال جدید", "مبلغ ریالی جدید", "بودجه جدید (ریال)", "ریال نوبت اول", "ریال (جدیدترین نسخه)"],
)
def test_other_words_are_not(text):
    assert not names_new_currency(text)


@pytest.mark.parametrize("place", FILES)
def test_new_rials_are_refused(desk, place):
    wizard = Wizard(desk, *FILES[place])
    assert [problem[2] for problem in wizard.problems] == [NEW_RIALS]


def test_activity_may_be_about_new_rials(desk):
    rows = [[*PLANS[:3], "بودجه (میلیون ریال)"], ["آموزش", "آشنایی با ریال جدید", TVTO, 250]]
    assert Wizard(desk, "plans", rows).accept()


def test_count_ignores_the_currency(desk):
    assert Wizard(desk, "readings", [[f"مبالغ به {NEW}"], READINGS, [TRAINED, DAY, 250]]).accept() == [(TRAINED, 250)]
