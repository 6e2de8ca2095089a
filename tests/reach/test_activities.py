"""The Activity tab shows a firm what it took part in, and nothing that staff wrote about it."""

import pytest

from council.services.modules import switch_modules
from notices.models import Notice
from persian.jalali import format_day, today
from reach.models import Visit
from tests.dues.build_dues import network
from tests.dues.pages import open_page
from tests.market import build_needs
from tests.members import build_firms
from tests.reach import build_reach
from tests.reach.build_reach import ago
from tests.trainings import build_trainings
from trainings.models import Course

pytestmark = pytest.mark.usefixtures("english")


@pytest.fixture
def person(firm):
    return build_firms.representative(firm).user


def open_tab(person, firm, **query):
    return open_page(person, "members:account_activity", firm.tracking_code, **query)


def rows(page):
    return [" ".join(row.text_content().split()) for row in page.tree.xpath("//*[@id='history']//li")]


def test_own_activities_by_date(firm, person):
    other = build_firms.firm("Arvand")
    build_reach.visit(firm, 3)
    build_reach.visit(other, 1)
    build_reach.gathering([firm], 2, came=3, title="Round table")
    build_reach.gathering([firm], 2, came=0, title="Not attended")
    bought = {"unit": "box", "to_network": network(), "last_day": ago(9), "bought": "A4", "bought_on": ago(6)}
    purchase = Notice.objects.create(title="Paper", text="Orders", by=person, **bought)
    purchase.replies.create(firm=firm, is_coming=True, amount=5)
    build_reach.joint_action([firm, other], 5, title="Shared stand")
    build_reach.joint_action([other], 0, title="Without us")
    course = build_trainings.course(title="Pricing", state="closed")
    Course.objects.update(starts_on=ago(8), ends_on=ago(4))
    build_trainings.enrolment(course, firm=firm, state="completed")
    build_trainings.enrolment(course, firm=other, state="completed")

    page = open_tab(person, firm)

    assert rows(page) == [
        f"Round table {format_day(ago(2))} · Gathering · 3 people attended",
        f"Visit to your firm {format_day(ago(3))}",
        f"Pricing {format_day(ago(4))} · Course · 1 person attended",
        f"Shared stand {format_day(ago(5))} · Joint action",
        f"Paper {format_day(ago(6))} · Joint purchase",
    ]
    for link in page.tree.xpath("//*[@id='history']//a/@href"):
        page.browser.open(link)


def test_notes_and_calls_stay_private(firm, person):
    build_reach.visit(firm, note="Near bankruptcy", follow_up="Warn the bank", follow_up_on=today())
    build_reach.visit(firm, 1, kind=Visit.Kind.CALL)

    page = open_tab(person, firm)

    assert rows(page) == [f"Visit to your firm {format_day(today())}"]
    assert "bank" not in page.source


def test_bids_follow_their_module(firm, person):
    need = build_needs.need("closed", title="Network cabling")
    build_needs.answer(need, firm)
    build_needs.answer(build_needs.need("closed", title="A rival’s"), build_firms.firm("Arvand"))
    [row] = rows(open_tab(person, firm))
    assert row.startswith("Network cabling")

    switch_modules(choices={"market": False}, by=None)
    assert "Nothing is recorded yet." in open_tab(person, firm).text


def test_older_rows_are_one_click_away(firm, person):
    for days in range(10):
        build_reach.visit(firm, days)

    page = open_tab(person, firm)
    assert len(rows(page)) == 8
    assert "Show all (10)" in page.text
    assert len(rows(open_tab(person, firm, all=""))) == 10
