"""The heading and the month links of a year's list of plans."""

import pytest

from tests.support import build
from tests.support.journeys import Person

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]


@pytest.mark.parametrize(
    ("path", "heading"), [("/en/progress/1403/", "h-plans"), ("/en/progress/1403/plans/", "h-gantt")]
)
def test_drafts_have_a_true_heading(staff, path, heading):
    build.plan(year=build.year(state="planning"))
    assert Person(staff).open(path).tree.get_element_by_id(heading).text == "Action plans not yet approved"
    assert "not yet approved" not in Person().open(path).text


def test_second_month_replaces_the_first():
    build.approve(build.activity().plan)
    page = Person().open("/en/progress/1403/plans/?as_of=1403-06-31")
    assert page.tree.xpath("//ol[@class='ruler']//a/@href")[0] == "/en/progress/1403/plans/?as_of=1403-01-31"
