"""What an applicant or member types is shown in the page's digits, and never cut."""

import pytest

from tests.members import build_firms
from tests.support.journeys import Person

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("cluster", "english")]


@pytest.mark.parametrize(
    ("prefix", "typed", "shown"),
    [
        ("/en", "۱۰۳۸۰۲۸۴۷۹۰", "10380284790"),
        ("/en", "۱۰۳۸ ۰۲۸ ۴۷۹۰", "1038 028 4790"),
        ("", "10380284790", "۱۰۳۸۰۲۸۴۷۹۰"),
    ],
)
def test_review_uses_the_pages_digits(prefix, typed, shown):
    page = Person().open(f"{prefix}/members/register/").form("contact").submit({"contact": "sara7@example.org"})
    page = page.form("name").submit({"name": "Karun 3D", "national_id": typed})
    page = page.form("city").submit({"city": "Ahvaz", "size": "micro", "contact_person": "Sara"})

    page = page.form("kind").submit().form("listing").submit()

    assert shown in page.text
    assert "Karun 3D" in page.text


def test_long_description_is_refused_whole():
    firm = build_firms.firm()
    page = Person(build_firms.representative(firm).user).open(build_firms.account_url(firm, "desk_profile"))
    assert not page.tree.xpath("//textarea[@maxlength]")

    page = page.form("about").submit({"about": "x" * 1501})

    assert page.response.context["form"].has_error("about", "max_length")
    assert page.form("about").values["about"] == ["x" * 1501]
