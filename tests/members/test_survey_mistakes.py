"""Preventing and undoing mistakes in an annual survey."""

import datetime as dt

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from members.admin.returns import OpenForm
from members.domain.surveys.outliers import is_threefold
from members.models import Firm, FirmReturn, ReturnRound
from members.notifications.returns import remind_of
from members.services import survey_corrections as services
from members.services.returns import close_round
from persian.jalali import today, year_of
from post.models import Message
from tests.members import build_firms
from tests.members.staff_pages import browser_of, url
from tests.support import build
from tests.support.forms import submit_form

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
WHY = {"why": "Karun typed 440"}
NOTICE = "withdrawn because of an error"


def members(count, **fields):
    return [build_firms.firm(active_since=build_firms.LONG_AGO, **fields) for _ in range(count)]


def answered(year, firms, **figures):
    for firm in firms:
        build_firms.firm_return(firm, build.year(year), is_published=False, **figures)
    return build_firms.return_round(build.year(year))


def closed(year, firms, **figures):
    return close_round(return_round=answered(year, firms, **figures), by=None)


def results(client, *names):
    return [[row[name] for name in names] for row in client.get("/api/v1/results").json()["rows"]]


def reminded():
    members(1, contact_email="a@example.org", language="en")
    survey = build_firms.return_round(due_on=today() + dt.timedelta(days=3))
    remind_of(survey, "ahead-3")
    Message.objects.update(state="sent", sent_at=timezone.now())
    return survey


def test_last_ended_year_is_preselected():
    older, ended, running, _future = (build.year(year_of(today()) + step) for step in (-2, -1, 0, 1))
    assert OpenForm()["year"].value() == ended.pk
    assert list(OpenForm().fields["year"].queryset) == [running, ended, older]


def test_threefold():
    assert is_threefold("staff", 44, 132)
    assert is_threefold("staff", 44, 0)
    assert is_threefold("exports", 30, 10)
    assert not is_threefold("staff", 44, 131)
    assert not is_threefold("staff", 0, 0)
    assert not is_threefold("women", 1, 3)
    assert not is_threefold("exports", 0, 500)


def test_threefold_change_needs_confirmation(staff, firm_a, case):
    [firm] = members(1)
    build_firms.representative(firm, firm_a)
    closed(1402, [firm], staff=44)
    build_firms.return_round()
    for user, address, more in (
        (staff, url("admin:members_firm_survey", firm.pk, 1403), {"channel": "paper"}),
        (firm_a, url("members:firm_return", firm.tracking_code, 1403), {}),
    ):
        with case(address=address):
            browser = browser_of(user)
            page = browser.open(address).form("staff").submit(build_firms.figures(440) | more)
            assert "People employed: 440, compared with 44 in 1402." in page.text
            assert firm.returns.count() == 1
            page.form("is_checked").submit({"is_checked": "on"}).accepted()
            browser.open(address).form("staff").submit({"women": 5}).accepted()
            assert firm.returns.first().staff == 440


def test_tick_covers_only_the_shown_figures(staff):
    [firm] = members(1)
    closed(1402, [firm], staff=44)
    build_firms.return_round()
    page = browser_of(staff).open(url("admin:members_firm_survey", firm.pk, 1403))
    asked = page.form("staff").submit(build_firms.figures(440) | {"channel": "paper"})

    again = asked.form("is_checked").submit({"staff": 4400, "is_checked": "on"})

    assert "People employed: 4,400, compared with 44" in again.text
    assert firm.returns.count() == 1


def test_doubts_are_listed_before_closing(staff):
    mistyped, steady, new = members(3)
    closed(1402, [mistyped, steady], staff=44)
    answered(1403, [steady], staff=50)
    survey = answered(1403, [mistyped, new], staff=440)

    text = browser_of(staff).open(url("admin:members_returnround_change", survey.pk)).text

    assert f"{mistyped} People employed: 440, compared with 44" in text
    assert f"{new} 440 people employed" in text
    assert str(steady) not in text


def test_staff_correct_a_former_members_response(desk):
    [firm] = members(1)
    answered(1403, [firm], staff=440)
    Firm.objects.update(state="left")
    submit_form(desk, url("admin:members_firm_survey", firm.pk, 1403), {"staff": 44, "channel": "phone"})
    assert FirmReturn.objects.get().staff == 44


def test_withdraw_and_restore(desk, case):
    firms, names = members(5), ("staff", "jobs_added", "local_sales", "local_sales_change")
    surveys = [closed(1401 + step, firms, staff=10 + step, local_sales=100 * 2**step) for step in range(3)]
    before, survey = results(desk, *names), surveys[1]
    expected = {
        "jobs": [[50, None, 500, None], [None, None, 1000, "100.00"], [60, None, 2000, "100.00"]],
        "sales": [[50, None, 500, None], [55, 5, None, None], [60, 5, 2000, None]],
    }
    for topic, rows in expected.items():
        with case(topic=topic):
            submit_form(desk, url("admin:members_returnround_withdraw", survey.pk), WHY | {"topics": [topic]})
            assert results(desk, *names) == rows
            assert NOTICE in desk.get("/en/results/").text
            assert ("5 more than the year before" in desk.get("/en/progress/1403/firms/").text) == (topic == "sales")
            assert ReturnRound.objects.get(pk=survey.pk).published == survey.published
            submit_form(desk, url("admin:members_returnround_restore", survey.pk), WHY)
            assert results(desk, *names) == before


def test_withdrawn_figures_are_nowhere(client, staff, cluster):
    survey = closed(1403, members(5, sections=[build_firms.section()]), staff=17_531, local_sales=17_531)
    paths = ["/en/", "/en/results/", "/en/progress/1403/firms/", "/en/progress/compare/"]
    paths += ["/api/v1/firm-returns", "/api/v1/results", url("reports:year_firms_csv", 1403)]

    def showing(text):
        return [path for path in paths if text in client.get(path).getvalue().decode().replace(",", "")]

    assert showing("87655") == paths
    services.withdraw_figures(survey=survey, topics=["jobs", "sales"], by=staff, **WHY)
    assert showing("87655") == []
    assert showing("Karun") == []
    assert showing(NOTICE) == paths[1:4]


def test_published_survey_stays_closed(staff):
    survey = closed(1403, members(5))
    services.withdraw_figures(survey=survey, topics=["jobs"], by=staff, **WHY)
    with pytest.raises(ValidationError, match="has published"):
        services.reopen_survey(survey=survey, due_on=today(), by=staff, **WHY)
    with pytest.raises(ValidationError, match="no such figures"):
        services.withdraw_figures(survey=survey, topics=["sales"], by=staff, **WHY)


def test_reopened_survey_gives_growth(desk):
    firms = members(5)
    survey = closed(1402, firms[:2], local_sales=100)
    closed(1403, firms, staff=12, local_sales=150)
    address = url("admin:members_returnround_reopen", survey.pk)

    assert "in the past" in submit_form(desk, address, WHY | {"due_on": "1403/06/01"}).text
    submit_form(desk, address, WHY | {"due_on": "1420/06/01"})
    closed(1402, firms[2:], local_sales=100)

    assert results(desk, "jobs_added", "local_sales_change")[-1] == [10, "50.00"]


def test_each_closing_and_reopening_is_told(staff):
    survey = reminded()
    close_round(return_round=survey, by=staff)
    services.reopen_survey(survey=survey, due_on=survey.due_on, by=staff, **WHY)
    assert "is now due on" in Message.objects.get(state="waiting").subject
    close_round(return_round=survey, by=staff)
    assert "closed early" in Message.objects.get(state="waiting").subject


def test_delete_survey(desk):
    submit_form(desk, url("admin:members_returnround_mistake", reminded().pk), WHY)
    assert not ReturnRound.objects.exists()
    assert "opened by mistake" in Message.objects.get(state="waiting").subject


def test_answered_survey_stays(staff):
    with pytest.raises(ValidationError, match="Survey responses"):
        services.delete_survey(survey=answered(1403, members(1)), by=staff, **WHY)


def test_delete_response(desk):
    [firm] = members(1)
    surveys = [answered(year, [firm]) for year in (1402, 1403)]
    FirmReturn.objects.update(channel="paper")

    submit_form(desk, url("admin:members_firm_survey_mistake", firm.pk, 1402), WHY)

    assert list(ReturnRound.objects.values_list("sums", "growth")) == [(surveys[1].sums, []), ({}, [])]


def test_own_closed_or_published_response_stays(staff):
    closed(1401, members(1))
    for firm in members(5):
        build_firms.firm_return(firm, build.year(1402))
    FirmReturn.objects.update(channel="paper")
    answered(1403, members(1))
    for year, text in {1401: "is closed", 1402: "has published", 1403: "itself"}.items():
        with pytest.raises(ValidationError, match=text):
            services.delete_response(response=FirmReturn.objects.filter(year__year=year)[0], by=staff, **WHY)
