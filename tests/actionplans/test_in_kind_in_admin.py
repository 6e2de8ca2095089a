"""The pages of staff and council members call no support in kind “paid” on its own (I37)."""

import pytest
from django.urls import reverse

from tests.actionplans import build_money
from tests.simulation.browser import Browser
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
MILLION = 10**6


@pytest.fixture
def in_kind():
    line = build_money.approved_funding(900 * MILLION, kind="in_kind")
    build.payment(line, 200 * MILLION)
    return line


@pytest.fixture
def cash(in_kind):
    build.payment(build_money.approved_funding(900 * MILLION, plan=in_kind.plan), 300 * MILLION)


@pytest.fixture
def read(staff, council_member, in_kind):
    build.seat(user=council_member)
    pages = {
        "dashboard": (staff, reverse("admin:index")),
        "council": (council_member, reverse("council:desk")),
        "plan": (staff, reverse("admin:actionplans_plan_budget", args=[in_kind.plan_id])),
        "budget": (staff, reverse("admin:actionplans_budget")),
        "lines": (staff, reverse("admin:actionplans_funding_changelist")),
        "line": (staff, reverse("admin:actionplans_funding_payments", args=[in_kind.pk])),
    }

    def text_of(name):
        user, url = pages[name]
        return Browser(user, lambda: None).open(url).text

    return text_of


@pytest.mark.parametrize(
    ("page", "words"),
    [
        ("dashboard", "Provided in kind 200 of 900 million rials"),
        ("council", "200 of 900 million rials provided in kind"),
        ("plan", "Provided in kind 200 of 900 million rials"),
        ("budget", "Provided in kind 200"),
        ("budget", "all in kind 900.0 200.0"),
        ("lines", "· Provided in kind 200,000,000 rials"),
        ("line", "Provided in kind 200,000,000 rials"),
    ],
)
def test_support_in_kind_alone(read, page, words):
    assert words in read(page)


@pytest.mark.usefixtures("cash")
@pytest.mark.parametrize(
    ("page", "words"),
    [
        ("dashboard", "including 200 million rials in kind"),
        ("council", "including 200 million rials in kind"),
        ("plan", "including 200 million rials in kind"),
        ("budget", "including 200.0 in kind"),
        ("lines", "paid 300,000,000 rials · Provided in kind 200,000,000 rials"),
    ],
)
def test_part_in_kind_is_named(read, page, words):
    assert words in read(page)
