"""The project's own sample, continued to a day in the middle of a year."""

import datetime as dt
import json
import re
import shutil
from html import unescape

import pytest
import time_machine
from django.contrib.auth.models import AnonymousUser
from django.core.management import call_command
from django.db.models import F
from django.test import override_settings
from django.utils import translation
from django.utils.html import strip_tags

from accounts.models import User
from accounts.registries import waiting
from actionplans.domain.progress.figures import year_progress
from actionplans.models import ActionPlan, Evidence, IndicatorReading, PlanProposal, ProgressEntry
from actionplans.services import propose_plans
from council import services
from council.models import AgendaItem, Agreement, Decision, Meeting, ProgramYear
from editions.models import YearEdition
from editions.services import publish_closing_report
from filing import data_checks
from handover.models import Assessment, Criterion, Duty
from ideas.models import Idea
from market.domain.cases.periods import awards
from market.models import Finding
from market.views.cases.public import newest
from members.models import DirectoryEntry, Firm, Network, NetworkMember, ReturnRound
from ops.demo import loading
from ops.loading.accounts.loading import load_accounts
from ops.loading.council import Context
from ops.loading.loading import read_all, remove_sample
from persian.jalali import to_gregorian, year_bounds, year_of
from persian.numbers import rial_in_words
from persian.sample_english import sample_english
from reports.domain.reading import joint_acts
from reports.models import PriceIndex
from reports.registries.year_counts import summarised_years
from tests.conftest import taken_back
from tests.editions.read_outputs import book_of, shown, words_of
from tests.ops.loading.counted import rows
from tests.ops.loading.sample_records import (
    miscounted,
    repeated_notes,
    seat_domains,
    texts_shared_by_plans,
    values_by_day,
)
from tests.reports.shown import section
from tests.support.word_text import Word
from trainings.models import CourseSession

pytestmark = [pytest.mark.django_db, pytest.mark.long, pytest.mark.release]
TODAY = to_gregorian(1405, 8, 10)


def figures(year):
    return year_progress(ProgramYear.objects.get(year=year), user=AnonymousUser()).figures


def shares(found):
    return [(row.planned, row.reported, row.verified) for row in (found, *found.plans, *found.activities)]


@pytest.fixture(scope="module")
def live_media(whole_sample, tmp_path_factory):
    """A copy, so that the other tests of the sample do not meet the files that are added here."""
    return shutil.copytree(whole_sample.media, tmp_path_factory.mktemp("live") / "media")


@pytest.fixture(scope="module", autouse=True)
def figures_before(whole_sample, live_media, django_db_blocker):
    """Continue the sample. Gives the figures that 1403 had."""
    today = time_machine.travel(dt.datetime.combine(TODAY, dt.time(9), dt.UTC))
    with django_db_blocker.unblock(), taken_back(), today, override_settings(MEDIA_ROOT=live_media):
        before = figures(1403)
        context = Context(whole_sample.path.parent, is_sample=True, is_live=True, accounts=load_accounts()[0])
        loading.load(read_all(whole_sample.path, with_sample=True)[2], context=context)
        yield before


def test_the_reported_year_is_closed_with_its_figures_and_still_the_third_of_three(client, figures_before):
    year = ProgramYear.objects.get(year=1403)

    assert (year.state, year.is_sample, year.reported_plan_count) == ("closed", False, 9)
    assert shares(figures(1403)) == shares(figures_before)
    assert Meeting.objects.filter(year=year).count() == 5
    assert "Year 3 of the 3-year" in " ".join(client.get("/en/progress/1403/").text.split())


def test_nine_plans_run_unevenly():
    gaps = {plan.number: plan.gap for plan in figures(1405).plans}

    assert len(gaps) == 9
    assert sum(abs(gap) < 1 for gap in gaps.values()) <= 2
    assert max(gaps.values()) - min(gaps.values()) > 5
    assert max(gaps[2], gaps[7]) < -5  # the slow one, and the one that reports an obstacle


def test_measured_indicators_equal_their_counts():
    assert miscounted() == {}


def test_other_indicators_equal_the_records(subtests):
    counts = {
        "Ideas evaluated": lambda day: Idea.objects.filter(scored_at__date__range=(year_bounds(year_of(day))[0], day)),
        "Active agreements with research and training centres": lambda day: Agreement.objects.filter(
            institution__key__in=["scu-incubator", "tvto"], valid_from__lte=day
        ).exclude(valid_to__lt=day),
        "Gaps closed by this plan": lambda day: [
            gap
            for gap in Finding.objects.gaps().closed()
            if gap.closing_report.plan.number == 4
            and gap.closing_report.as_of <= day <= gap.closing_report.plan.year.end
        ],
        "Firms in the capability database": lambda day: Firm.objects.active().filter(
            is_listed=True, active_since__lte=day
        ),
        "Business networks": lambda day: Network.objects.in_force(day).filter(kind="business"),
        "Firms in business networks": lambda day: NetworkMember.objects.in_force(day).filter(network__kind="business"),
        "Tasks handed over to the umbrella network": lambda day: Duty.objects.filter(accepted_on__lte=day),
        "Readiness criteria met, required or not": lambda day: [
            one for one in Criterion.objects.with_newest(day) if one.is_met_by(one.score)
        ],
    }
    for title, records in counts.items():
        with subtests.test(title):
            values = values_by_day(title)
            assert values
            assert values == {day: len(records(day)) for day in values}


def test_indicators_agree_with_the_year_page(client):
    def last(title, year):
        return {year_of(day): int(value) for day, value in values_by_day(title).items()}.get(year)

    jobs = "New jobs in the cluster's firms"
    pages = {year: section(client.get(f"/en/progress/{year}/"), "facts").text for year in (1403, 1404)}

    for year, text in pages.items():
        assert re.search(rf"\b{last(jobs, year)} more than the year before", text)
        assert re.search(rf"\b{last('People trained', year)}\s*people trained", text)
    assert re.search(rf"\b{last('Gaps closed by this plan', 1404)}\s*market gaps closed", pages[1404])
    assert last(jobs, 1405) is None


def test_annual_reports_count_the_same_gaps():
    for year, addressed, closed in ((1403, 8, 6), (1404, 5, 2)):
        report = json.loads(YearEdition.objects.get(year__year=year).document)["findings"]
        page = summarised_years().get(year=year)
        assert report["addressed"] == page.gaps == addressed
        assert report["closed"] == page.gaps_closed == closed


def test_scores_follow_the_counts():
    for day in {TODAY, *Assessment.objects.values_list("as_of", flat=True)}:
        networks, members, income = Criterion.objects.exclude(counted="").with_newest(day).with_counts(day)
        active = set(joint_acts.active(day - dt.timedelta(days=183), day).filter(kind="business"))
        assert networks.score == [0, 1, 3, 4][len(active)], day
        if year_of(day) > 1403:  # dues are recorded from 1404
            assert members.is_met_by(members.score) == (members.count >= 15), day
            assert income.score == max(1, int(income.count) // (250e6 * 1.25 ** (year_of(day) - 1403))), day


def test_finished_internships_have_all_their_interns():
    reports = ProgressEntry.objects.filter(activity__done_when_en__startswith="Twenty-four students")
    finished = reports.get(activity__plan__year__year=1404, percent=100)

    values = values_by_day("Student interns in the cluster's firms")

    assert {value for day, value in values.items() if finished.as_of <= day <= finished.plan.year.end} == {24}


def test_local_share_is_the_published_one():
    won = awards(newest().document["periods"][0])
    [share] = values_by_day("Local firms’ share of the purchases reviewed").values()

    assert share == round(won.share(won.local), 1)


def test_each_plan_has_its_own_notes():
    assert texts_shared_by_plans() == []
    assert repeated_notes() == []


def test_every_seat_has_a_sample_address():
    assert seat_domains() == {"sample.example"}


def test_every_session_has_a_topic():
    assert CourseSession.objects.exists()
    assert all(row.subject and row.subject_en for row in CourseSession.objects.all())


def test_some_listed_firms_have_logos():
    assert DirectoryEntry.objects.filter(logo__is_sample=True).count() == 12


def test_finished_years_of_purchases_are_published(client):
    assert [period["years"] for period in newest().document["periods"]] == [[1403, 1403], [1404, 1404]]
    assert 'id="total"' in client.get("/market/cases/").text


def test_plans_continue_with_their_findings_and_photos(client):
    page, addressed = client.get("/en/progress/1405/plans/3/"), Finding.objects.filter(state="addressed")

    assert len(section(client.get("/en/progress/1405/plans/3/history/"), "years").all("li")) == 2
    assert len(section(page, "photos").all("img")) >= 2
    assert 0 < addressed.count() == addressed.with_live_plan().count()


def test_closed_years_have_a_published_report_and_a_closed_survey(settings, live_media):
    settings.MEDIA_ROOT = live_media
    published = YearEdition.objects.published().filter(year__year__gte=1403)
    surveys = ReturnRound.objects.filter(year__year__gte=1403, closed_on__isnull=False)

    for found in (published, surveys):
        assert sorted(found.values_list("year__year", "is_sample")) == [(1403, True), (1404, True)]
    assert all(0.55 < survey.response_count / survey.asked < 0.85 for survey in ReturnRound.objects.all())
    call_command("verify_editions")


def text_at(client, path):
    """Of an English page, PDF or Word file, without white space."""
    content = client.get(f"/en{path}").getvalue()
    if path.endswith(".pdf"):
        assert b"<pdfuaid:part>1" in content
        return words_of(content)
    return "".join((Word(content).text() if path.endswith(".docx") else unescape(strip_tags(content.decode()))).split())


def missing(texts, printed):
    return [text for text in texts if "".join(str(text).split()) not in printed]


def test_pages_api_and_files_give_the_same_figures(client, settings, live_media):
    settings.MEDIA_ROOT = live_media
    (year, *plans), (firms,), funding = (
        client.get(f"/api/v1/{name}", {"year": 1404}).json()["rows"] for name in ("progress", "results", "funding")
    )
    amounts = [
        *(sum(row[name] for row in funding) for name in ("approved", "paid")),
        firms["exports"],
        firms["local_sales"],
    ]
    report = "/progress/1404/editions/1/"

    book = book_of(client.get(f"/en{report}report.xlsx").getvalue())
    cells, rows = {what: value for _part, what, value in book["Summary"].values}, [*book["Action plans"].values][1:]
    names = ("Approved", "Cash and in kind together", "Exports, in rials", "Sales to buyers of the province, in rials")
    assert [cells[name] for name in (*names, "People employed")] == [*amounts, firms["staff"]]
    verified = [str(share) for share in (cells["Verified percent"], *(row[11] for row in rows))]
    assert [shown(share, "0.01") for share in verified] == [row["verified"] for row in (year, *plans)]
    assert {row[-2:] for row in [*book["Firms and jobs"].values][2:]} == {("hidden", "hidden")}

    by_kind = [sum(row["paid"] for row in funding if row["kind"] == kind) for kind in ("cash", "in_kind")]
    with translation.override("en"):
        shared = [rial_in_words(amount).split()[0] for amount in (amounts[0], *amounts[2:])]
        paid = [rial_in_words(amount).split()[0] for amount in by_kind]
    shared += [shown(share).replace("100.0", "100%") for share in verified]
    shared += [firms["staff"], *(row[-1].partition(":")[0] for row in rows)]  # each plan's verdict
    live = "".join(text_at(client, f"/progress/1404/{page}") for page in ("", "plans/", "money/", "firms/"))
    page, pdf, word = (text_at(client, report + name) for name in ("", "report.pdf", "report.docx"))
    assert [missing(shared, text) for text in (live, page, pdf, word)] == [[]] * 4
    assert [missing(paid, text) for text in (live, pdf, word)] == [[]] * 3
    assert missing([f"{amount:,}" for amount in by_kind], page) == []
    assert not re.search("ontrack|atrisk", pdf + word, re.IGNORECASE)

    PriceIndex.objects.update(value=F("value") * 3)
    assert publish_closing_report(by=None).number == 2
    results = client.get("/en/results/").context
    findings = [results["lead"], results["prices"], results["verdict"]["heading"]]
    findings += [text for card in (*results["cards"], *results["records"]) for text in (card.heading, card.note)]
    findings = [text.partition(" Some learners")[0] for text in findings]  # the page also names the running year
    closing = [text_at(client, f"/progress/closing-report.{ending}") for ending in ("pdf", "docx")]
    assert [missing(findings, text) for text in (pdf, word)] == [[]] * 2
    added = sum(row["jobs_added"] or 0 for row in client.get("/api/v1/results").json()["rows"])
    overall = [f"The same firms added {added} jobs between 2022/23 and 2025/26", results["prices"]]
    assert [missing(overall, text) for text in closing] == [[]] * 2


def test_something_waits_for_each_role_and_the_data_checks_find_nothing():
    call_command("worker", once=True)

    users = User.objects.filter(is_sample=True, is_staff=True)
    assert users
    for user in users:
        assert any(item.count and item.is_task for item in waiting.items_for(user)), user
        assert data_checks.count_for(user) == 0
    assert Duty.objects.get(state="transferred").receiver.officers.get().user.email == "firm@sample.example"


def test_no_profile_is_confirmed_for_more_than_a_year():
    last = Firm.objects.exclude(confirmed_until=None).latest("confirmed_until").confirmed_until

    assert TODAY < last <= TODAY + dt.timedelta(days=365)


def test_a_meeting_today_moves_a_date_and_adds_an_activity():
    by, plan = User.objects.get(email="facilitator@sample.example"), ActionPlan.objects.get(year__year=1405, number=1)
    meeting = Meeting.objects.create(year=plan.year, number=9, held_on=TODAY)
    item = AgendaItem.objects.create(meeting=meeting, order=1, kind="decision", title="اصلاح")
    decision = Decision.objects.create(agenda_item=item, text="اصلاح شد.", by_consensus=True)
    last = plan.year.end.isoformat()
    changed = {"number": 4, "finish": last, "weight": "10"}
    added = {"title": "تازه", "weight": "5", "start": TODAY.isoformat(), "finish": last}
    payload = {"activities": [{"number": 1}, {"number": 2}, {"number": 3}, changed, added]}

    propose_plans(decision=decision, plans=[plan], act=PlanProposal.Act.AMEND, payload=payload, by=by)
    services.record_rest_present(meeting=meeting)
    services.move_meeting(meeting=meeting, state=Meeting.State.HELD, by=by)
    services.adopt_decision(decision=decision, by=by)

    assert list(plan.activities.filter(finish=plan.year.end).values_list("number", flat=True)) == [4, 5]


@translation.override("en")
def test_generated_notes_have_english(settings):
    settings.DEMO = True
    notes = IndicatorReading.objects.values_list("note", flat=True)
    captions = Evidence.objects.values_list("caption", flat=True)

    assert [text for text in {*notes, *captions} if text and not sample_english(text)] == []


def test_remove_sample_leaves_only_the_reported_facts(whole_sample):
    remove_sample()

    assert rows() == whole_sample.facts


def test_scorecard_credits_the_supervisor(client):
    text = client.get("/en/handover/").text
    assert ("Assessed by the technical supervisor" in text, "secretariat’s own score" in text) == (True, False)
