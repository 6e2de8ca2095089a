"""What a list of people leaves open is asked on its page, and remembered for the next list."""

import pytest

from tests.trainings import build_trainings as make
from tests.trainings.test_import_enrolments import counts, desk, path, problems, said, sent

__all__ = ["desk"]  # a fixture
pytestmark = pytest.mark.django_db


def answered(desk, course, page, **said):
    return desk.post(path(course), {"list": page.context["list"], "act": "answer"} | said)


def contacts(page):
    return [row[1] for row in page.context["checked"].rows]


def test_a_list_whose_names_are_unknown_is_matched_by_hand_and_remembered(desk):
    course, heads, rows = make.course(), ["کارآموز", "راه ارتباط"], [["سارا کریمی", "09161112233"]]
    page = sent(desk, course, rows, heads=heads)
    assert [one.name for one in page.context["checked"].missing] == ["columns"]
    assert "کارآموز" in page.content.decode()

    matched = answered(desk, course, page, **{"column-0-0": "full_name", "column-0-1": "contact"})

    assert matched.status_code == 200, (problems(matched), said(matched))
    assert contacts(matched) == ["۰۹۱۶۱۱۱۲۲۳۳"]
    assert counts(sent(desk, course, rows, heads=heads)) == ["۱", "۰", "۰"]


def test_columns_are_matched_anew_from_a_preview_and_remembered_by_everybody(desk, facilitator):
    """The first word for a mobile number was that of a teacher."""
    course, heads = make.course(), ["نام و نام خانوادگی", "شماره تماس", "همراه شاگرد"]
    rows = [["سارا کریمی", "09161112244", "09161112233"]]
    page = answered(desk, course, sent(desk, course, rows, heads=heads), **{"column-0-2": ""})
    assert contacts(page) == ["۰۹۱۶۱۱۱۲۲۴۴"]

    page = desk.post(path(course), {"list": page.context["list"], "act": "match"})
    [sheet] = page.context["matched"]
    assert (page.status_code, [head["name"] for head in sheet["heads"]]) == (200, ["full_name", "contact", ""])
    page = answered(desk, course, page, **{"column-0-0": "full_name", "column-0-1": "", "column-0-2": "mobile"})

    assert contacts(page) == ["۰۹۱۶۱۱۱۲۲۳۳"]
    desk.force_login(facilitator)
    assert contacts(sent(desk, course, rows, heads=heads)) == ["۰۹۱۶۱۱۱۲۲۳۳"]


def test_no_firm_is_asked_for(desk):
    course = make.course()
    page = sent(desk, course, [["سارا", ""], ["علی", ""], ["مینا", "mina@example.org"]], heads=["نام", "رایانامه"])

    assert [(row[0], row[2]) for row in page.context["checked"].rows] == [
        ("سارا", ""),
        ("علی", ""),
        ("مینا", ""),
    ]
