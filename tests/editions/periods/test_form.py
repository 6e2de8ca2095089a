"""The Reports screen's form for a period. Today is 22 Dey 1405."""

from decimal import Decimal
from urllib.parse import urlencode

import pytest
from lxml import html

from council.models import ProgramYear
from editions.admin.period_form import PeriodForm
from persian.jalali import to_gregorian
from tests.reports.build_year import at
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.django_db
REPORTS = "/en/admin/reports/overview/"
AUTUMN = "from=1405-07-01&as_of=1405-09-30"


@pytest.fixture
def desk(client, facilitator):
    client.force_login(facilitator)
    return client


@pytest.fixture
def year():
    """Funded by the bank; the year before by the chamber. The guild has only pledged."""
    for number, funder in ((1404, "chamber"), (1405, "bank")):
        year = build.year(number)
        plan = build.plan(1, Decimal(100), year=year)
        build.activity(plan, Decimal(100), start=year.start, finish=year.end)
        build.approve(plan, build.adopted_decision())
        for _line in range(2):
            build.funding(plan, approved=1000, institution=build.institution(funder, name_en=funder.title()))
    build.funding(plan, institution=build.institution("guild"))
    return year


def form_of(values=None):
    return PeriodForm(values, years=ProgramYear.objects.order_by("-year"))


def press(client, button, page=REPORTS, **values):
    """The response to the page's own form, without following its redirect."""
    [form] = html.fromstring(client.get(page).text).xpath("//form[.//select[@name='period']]")
    [pressed] = form.xpath(".//button[normalize-space()=$label]", label=button)
    sent = dict(form.form_values()) | values | {pressed.get("name"): pressed.get("value")}
    return client.get(f"{form.action}?{urlencode(sent)}")


@pytest.mark.parametrize(
    ("button", "file"), [("PDF", "state.pdf"), ("Word", "state.docx"), ("Slides", "state-slides.pdf")]
)
def test_one_click_gives_the_last_quarter(desk, year, button, file):
    assert press(desk, button).url == f"/en/progress/1405/{file}?{AUTUMN}"


@pytest.mark.parametrize(
    ("month", "number", "proposed"), [(1, 1, "1404-q4"), (3, 31, "1404-q4"), (4, 1, "1405-q1"), (12, 29, "1405-q3")]
)
def test_last_finished_quarter_is_proposed(year, time_machine, month, number, proposed):
    time_machine.move_to(at(to_gregorian(1405, month, number)).timestamp())

    assert form_of()["period"].value() == proposed


def test_first_spring_is_proposed_so_far(time_machine, english):
    build.year(1405)
    time_machine.move_to(at(to_gregorian(1405, 2, 1)).timestamp())

    assert '<option value="1405-q1" selected>Spring 2026 (so far)</option>' in str(form_of()["period"])


@pytest.mark.parametrize(
    ("values", "address"),
    [
        ({"period": "1405-m10"}, "1405/state.pdf?from=1405-10-01&as_of=1405-10-22"),
        ({"period": "1405-meeting"}, "1405/state.pdf?from=1405-01-01&as_of=1405-10-22"),
        ({"funder": "bank"}, f"1405/state.pdf?{AUTUMN}&funder=bank"),
        ({"first": "half typed"}, f"1405/state.pdf?{AUTUMN}"),
        (
            {"period": "days", "first": "۱۴۰۴/۰۲/۰۳", "last": "2025-05-21", "funder": "chamber"},
            "1404/state.pdf?from=1404-02-03&as_of=1404-02-31&funder=chamber",
        ),
    ],
)
def test_choice_leads_to_its_file(desk, year, values, address):
    assert press(desk, "PDF", **values).url == f"/en/progress/{address}"


def test_funders_with_an_approved_line_are_offered(year):
    assert sorted(key for key, _name in form_of().fields["funder"].choices) == ["", "bank", "chamber"]


@pytest.mark.parametrize(
    ("first", "last", "field", "error"),
    [
        ("", "1405/02/01", "first", "Fill in “First day”."),
        ("1405/13/01", "1405/02/01", "first", "There is no month 13."),
        ("1405/03/01", "1405/02/01", "last", "The period’s first day must not be after its last day."),
        ("1404/12/01", "1405/02/01", "last", "The first day’s year ends on 20 March 2026."),
        ("1405/10/01", "1405/10/23", "last", "13 January 2027 is in the future."),
        ("1399/01/01", "1405/02/01", "first", "20 March 2020 is not in a running or closed programme year."),
    ],
)
def test_bad_days_are_explained(year, english, first, last, field, error):
    errors = form_of({"period": "days", "first": first, "last": last}).errors

    assert list(errors) == [field]
    assert error in errors[field][0]


@pytest.mark.parametrize("values", [{"period": "1405-m11"}, {"period": "x"}, {"period": "1405-q1", "funder": "guild"}])
def test_what_is_not_offered_is_refused(year, values):
    assert not form_of(values).is_valid()


def test_refused_form_keeps_its_input(desk, year):
    values = {"period": "days", "first": "۱۴۰۵/۰۲/۰۱", "last": "۱۴۰۵/۰۳/۰۱", "funder": "chamber"}

    response = press(desk, "اسلاید", "/admin/reports/overview/", **values)

    [form] = html.fromstring(response.text).xpath("//form[.//select[@name='period']]")
    assert response.status_code == 422
    assert "این نهاد در سال ۱۴۰۵ بودجه مصوب ندارد." in response.text
    assert dict(form.form_values()) == values


def test_picture_comes_with_its_own_caption(desk, year):
    page = submit_form(desk, REPORTS, {"period": "1405-q2", "funder": "bank"}, button="Picture")

    [caption] = page.tree.xpath("//button/@data-copy")
    address = "/en/progress/1405/state.png?from=1405-04-01&as_of=1405-06-31&funder=bank"
    assert page.tree.xpath("//main//img/@src | //a[@download]/@href") == [address, address]
    assert page.tree.xpath("//textarea/text()") == [caption]
    assert "22 September 2026" in caption
    assert "Bank" in caption


def test_form_says_that_the_files_are_public(desk, year):
    assert "These files are public" in desk.get(REPORTS).text


def test_supervisor_may_use_it(client, supervisor, year):
    client.force_login(supervisor)

    assert press(client, "Picture").status_code == 200


def test_no_form_before_a_year_runs(desk):
    build.year(1405, state="planning")

    assert "Report for a period" not in desk.get(REPORTS).text
    assert desk.get("/en/admin/editions/yearedition/period/?period=days").url == REPORTS
