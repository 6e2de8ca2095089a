"""One day of the portal without a typed address: each person begins at the front page, or at the link in a letter that
they got, and goes on by links and buttons alone.
"""

import datetime as dt

import pytest
from django.core.management import call_command

from council.models import Meeting
from persian.jalali import format_day, today
from tests.accounts.codes import code_sent_to, letters_to
from tests.browser.test_course_changes import link_of
from tests.browser.test_firm_story import FIGURES
from tests.browser.test_nothing_typed_is_lost import lose_the_session
from tests.members import build_firms
from tests.support import build
from tests.trainings import build_trainings
from trainings.models import Enrolment
from trainings.services.places import enrol

pytestmark = [pytest.mark.usefixtures("empty_cache"), pytest.mark.release]
SARA = "sara@example.org"
WORDS = "فهرست خریدهای سه ماه گردآوری شود"


@pytest.fixture
def firm(firm_a):
    """A member for years, asked for its return; its one representative."""
    made = build_firms.firm("کارون داده", active_since=build_firms.LONG_AGO)
    build_firms.representative(made, firm_a)
    build_firms.return_round()
    return made


@pytest.fixture
def course():
    """One morning, tomorrow; Sara has a place and was told so."""
    made = build_trainings.course(title="امنیت شبکه", days=(1,), closes_on=today() - dt.timedelta(days=1))
    enrol(course=made, learner=build_trainings.learner("سارا کریمی", email=SARA), door=Enrolment.Door.STAFF)
    return made


@pytest.fixture
def meeting():
    """Called for today, with one item."""
    build.rule()
    build.seat("رئیس نمونه")
    made = build.meeting(state=Meeting.State.CALLED, held_on=today(), place="سالن استانداری")
    build.agenda_item(made, title="خریدهای برون‌استانی")
    return made


class Person:
    """Somebody at a browser who knows no address but the front page's."""

    def __init__(self, browser):
        self.browser, self.page = browser, browser.page

    def begins(self):
        self.page.goto("/")
        self.follows("حساب من")

    def opens(self, letter, number=0):
        self.page.goto(link_of(letter, number))

    def signs_in(self, user):
        self.page.fill("#id_login", user.email)
        self.presses("ورود با رمز عبور")
        self.page.fill("#id_password", "a long test password")
        self.presses("ورود")

    def signs_in_by_code(self, address):
        self.page.fill("main [name=login]", address)
        with self.page.expect_navigation():
            self.page.click("main form button")
        self.page.fill("#id_code", code_sent_to(address))
        self.presses("تأیید")

    def follows(self, words, within="body"):
        with self.page.expect_navigation():
            self.page.locator(within).get_by_role("link", name=words, exact=True).first.click()

    def presses(self, words):
        """The last button of that name: a form may have a hidden one before it, for the Enter key."""
        with self.page.expect_navigation():
            self.page.get_by_role("button", name=words, exact=True).last.click()

    def reads(self):
        return " ".join(self.page.inner_text("body").split())


def test_one_day(visit, firm, course, meeting, firm_a, facilitator, staff):
    sara = Person(visit(width=360))
    invite_a_colleague(Person(visit()), firm_a, sara)
    hold_the_course(Person(visit()), facilitator, course, sara)
    file_the_return(Person(visit()), firm)
    write_the_minutes(Person(visit()), staff, meeting)


def invite_a_colleague(person, user, colleague):
    person.begins()
    person.signs_in(user)
    person.follows("مشخصات")
    person.page.click(".lines a[href$='/people/']")
    person.page.fill("#id_contact", SARA)
    person.presses("ارسال دعوت‌نامه")

    colleague.opens(letters_to(SARA).last())
    colleague.page.fill("#id_full_name", "سارا کریمی")
    colleague.presses("پذیرش دعوت")
    assert "اکنون نماینده کارون داده هستید." in colleague.reads()


def hold_the_course(person, user, course, learner):
    """Moved from tomorrow to today, which those enrolled are told; then held, ended and certified."""
    person.begins()
    person.signs_in(user)
    person.follows("دوره‌ها", "#nav-sidebar")
    person.follows("امنیت شبکه")
    person.follows("ویرایش")
    person.page.fill("#id_sessions-0-day", format_day(today(), "numeric"))
    person.presses("ذخیره")
    person.follows("بررسی و اطلاع‌رسانی")
    person.presses("اطلاع‌رسانی و ارسال رویداد جدید تقویم")
    learner.opens(letters_to(SARA).last())
    assert format_day(today()) in learner.reads()

    person.follows("ثبت حضور و غیاب")
    person.page.get_by_role("button", name="بقیه حاضر").click()
    person.page.locator(".who__state", has_text="ذخیره شد").wait_for()
    person.follows("امنیت شبکه")
    person.follows("پایان دوره و ثبت نتایج")
    person.presses("پایان دوره با این نتایج")
    person.follows("صدور گواهی‌نامه‌ها", "main")
    person.presses("صدور ۱ گواهی‌نامه")
    call_command("worker", "--once")
    learner.opens(letters_to(SARA).get(key__startswith="certificate/"), 1)  # the first is the PDF
    assert "سارا کریمی" in learner.reads()
    person.page.get_by_role("link", name="(ZIP)").wait_for()  # the page looks again by itself
    assert "صدور گواهی‌نامه" in person.page.inner_text("[aria-current=step]")


def file_the_return(person, firm):
    """By the colleague who joined in the morning: she has no password yet."""
    person.begins()
    person.signs_in_by_code(SARA)
    person.page.click(".lines a[href*='/returns/']")
    for name, typed in FIGURES.items():
        person.page.fill(f"[name={name}]", typed)
    person.page.select_option("[name=sales_band]", "1_to_10")
    person.presses("ارسال پاسخ‌ها")
    person.follows("حساب من")
    person.follows("فعالیت‌ها")
    assert "۱۴۰۳ ارسال شده است" in person.reads()
    assert firm.returns.get().staff == 15


def write_the_minutes(person, user, meeting):
    """The sign-in ends while the secretary types."""
    person.begins()
    person.signs_in(user)
    person.follows("شروع جلسه")
    item = meeting.agenda.get()
    person.page.fill(f"#item-{item.pk}-text", WORDS)
    lose_the_session(person.browser)
    person.presses("ذخیره")
    person.signs_in(user)
    person.follows("بازیابی")
    person.presses("ذخیره")
    item.refresh_from_db()
    assert item.text == WORDS
