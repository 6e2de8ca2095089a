"""From a figure of the year to what stands behind it, by the links on the pages alone."""

import re
from functools import cache

import pytest

from tests.reports.build_year import PLANS, SHAHRIVAR, small_year
from tests.reports.shown import section, shown

pytestmark = pytest.mark.django_db


def link(node, words):
    """The address behind these words."""
    return dict(node.links())[words]


def last_number(row):
    return re.findall(r"[۰-۹]+٫[۰-۹]|—", row[-1])[0]


def test_a_figure_can_be_followed_to_report_verifier_decision_and_minutes(client, supervisor):
    small_year(supervisor=supervisor)
    home = shown(client.get(SHAHRIVAR))

    headline = last_number([home.one(class_="answer-figures").text])
    year_sum = section(client.get(home.one(id="gantt").attributes["href"]), "made")
    plan = client.get(link(year_sum, "برنامه یکم"))
    history = client.get(section(plan, "activity-1").links()[-1][1])
    report = section(history, "activity-1")
    decision_address, minutes_address = (address for _words, address in section(history, "story").links())

    assert last_number(year_sum.rows()[-1]) == headline == "۹٫۰"
    assert year_sum.rows()[1][-1] == "۹٫۰ ۶۰ × ۱۵٫۰"
    assert "۱۵٫۰" in section(plan, "headline").text
    assert "تأییدشده با ۳۰٫۰ مشاور-ناظر فنی" in report.text
    assert "۱۴۰۳/۰۱-۰۱" in shown(client.get(decision_address)).one("main").one("header").text
    assert client.get(minutes_address).status_code == 200
    assert any(address == decision_address for _words, address in shown(client.get(minutes_address)).links())


@pytest.mark.long
def test_every_link_to_a_place_in_a_page_finds_it_there(client):
    """That whole pages are there says the crawl of the access table."""
    small_year()

    @cache  # many lead to the same page
    def opened(path):
        return shown(client.get(path))

    @cache
    def places(path):
        return {node.attributes["id"] for node in opened(path).all() if "id" in node.attributes}

    found = []
    plans = ["/progress/1403/plans/1/", "/progress/1403/plans/1/history/", "/en/progress/1403/plans/2/"]
    for page in ["/", "/progress/", SHAHRIVAR, PLANS, *plans, "/progress/1403/plans/1/?as_of=1403-06-31"]:
        for words, address in opened(page).links():
            path, _hash, place = address.partition("#")
            found += [(page, words, address, place in places(path or page))] if place else []
    assert len(found) > 20
    assert [link for link in found if not link[-1]] == []
