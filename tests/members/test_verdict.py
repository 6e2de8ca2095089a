"""The members' verdict is counted once, at closing, and nobody sees how a single firm answered."""

import pytest
from django.urls import reverse

from filing.models import StateChange
from handover.documents.writing import table_lines
from members.domain.surveys.verdict import Tally, verdict_of
from members.models import Firm, FirmReturn, ReturnRound, VerdictBallot
from members.services.merging import merge_firms
from members.services.returns import close_round
from members.services.verdict import count_verdict, record_verdict
from tests.members import build_firms
from tests.members.staff_pages import browser_of, edit, messages_of, url
from tests.support import build

pytestmark = pytest.mark.django_db
FIGURES = {"staff": "12", "women": "5", "graduates": "8", "sales_band": "over_200", "local_sales": "0", "exports": "0"}


def answer(*answers, question="heard", **fields):
    firms = [build_firms.firm(active_since=build_firms.LONG_AGO, **fields) for _answer in answers]
    for firm, given in zip(firms, answers, strict=True):
        record_verdict(firm=firm, return_round=build_firms.return_round(), answers={question: given})
    return firms


def published():
    return verdict_of(close_round(return_round=ReturnRound.objects.get(), by=None))


@pytest.fixture
def form_page(client, firm_a):
    firm = build_firms.firm(active_since=build_firms.LONG_AGO)
    build_firms.representative(firm, firm_a)
    build_firms.return_round()
    client.force_login(firm_a)
    return "/en" + reverse("members:firm_return", args=[firm.tracking_code, 1403])


def test_the_questions_are_optional_and_an_answer_can_be_changed_or_withdrawn_until_it_is_counted(client, form_page):
    assert client.post(form_page, FIGURES).status_code == 302
    assert not VerdictBallot.objects.exists()
    entries = StateChange.objects.count()

    client.post(
        form_page, FIGURES | {"verdict-heard": "agree", "verdict-skills": "agree", "verdict-customers": "agree"}
    )
    client.post(form_page, FIGURES | {"verdict-heard": "disagree", "verdict-skills": "none"})

    assert VerdictBallot.objects.get().pending == {"heard": "disagree", "customers": "agree"}
    assert (StateChange.objects.count(), FirmReturn.history.count()) == (entries, 1)


@pytest.mark.parametrize("mistake", [{"women": "99"}, {"verdict-skills": "perhaps"}])
def test_a_refused_form_keeps_the_answers_and_saves_nothing(client, form_page, mistake):
    response = client.post(form_page, FIGURES | {"verdict-heard": "disagree"} | mistake)

    assert (response.status_code, response.context["verdict"]["heard"].value()) == (422, "disagree")
    assert not VerdictBallot.objects.exists()
    assert not FirmReturn.objects.exists()


def test_question_counted_by_an_earlier_release_is_not_asked_again(client, form_page):
    VerdictBallot.objects.create(round=ReturnRound.objects.get(), firm=Firm.objects.get(), counted=["heard"])

    client.post(form_page, FIGURES | {"verdict-heard": "agree"})

    page = client.get(form_page).text
    assert "verdict-heard" not in page
    assert "verdict-skills" in page
    assert VerdictBallot.objects.get().pending == {}


def test_every_answer_is_counted_at_closing():
    answer(*["agree"] * 5)
    count_verdict(ReturnRound.objects.get())
    assert ReturnRound.objects.get().verdict == {}
    answer(*["disagree"] * 4)

    assert published() == [Tally("heard", 9, 5, 0, 4)]


def test_loaded_counts_wait_for_closing():
    survey = build_firms.return_round(verdict={"heard": {"agree": 24, "neutral": 1}}, is_verdict_whole=True)

    assert verdict_of(survey) == []
    assert published() == [Tally("heard", 25, 24, 1, 0)]


def test_closing_discards_a_question_with_too_few_answers(staff):
    firms = answer(*["agree"] * 5) + answer("disagree", question="skills")

    survey = close_round(return_round=build_firms.return_round(), by=staff)

    assert survey.verdict == {"heard": {"agree": 5}}
    assert not record_verdict(firm=firms[0], return_round=survey, answers={"skills": "agree"})
    assert not VerdictBallot.objects.exists()


def test_sample_firms_do_not_fill_a_real_batch():
    answer("agree")
    answer(*["agree"] * 4, is_sample=True)

    assert published() == []


def test_staff_see_the_public_totals_and_cannot_answer_for_a_firm(client, staff):
    firms = answer(*["agree"] * 6, "neutral", "neutral", "neutral", "disagree")
    client.force_login(staff)
    entry = client.get(reverse("admin:members_firm_survey", args=[firms[0].pk, 1403]))
    published()

    survey = client.get(reverse("admin:members_returnround_change", args=[ReturnRound.objects.get().pk]))

    assert [counts for _statement, counts in survey.context["verdict"]] == [[10, 6, 3, 1]]
    assert (entry.status_code, "verdict-" in entry.text) == (200, False)


def test_a_merged_firm_is_not_counted_again(staff):
    counted = answer(*["agree"] * 5)
    VerdictBallot.objects.update(pending={}, counted=["heard"])
    (keep,) = answer("disagree")

    merge_firms(keep=keep, duplicate=counted[0], by=staff)

    ballot = VerdictBallot.objects.get(firm=keep)
    assert (ballot.pending, ballot.counted) == ({}, ["heard"])


def test_the_export_of_the_portal_holds_no_answer_that_waits_to_be_counted():
    answer("disagree")

    assert VerdictBallot.objects.get().pending == {"heard": "disagree"}
    assert list(table_lines(VerdictBallot, build.user(is_superuser=True), lambda _rows: None)) == []


def enter_survey(staff, firm, people="12"):
    """Returns the message about it."""
    form = browser_of(staff).open(url("admin:members_firm_survey", firm.pk, 1403)).form("staff")
    form.submit(FIGURES | {"staff": people, "channel": "phone"}).accepted()
    return messages_of()[-1][1]


@pytest.fixture
def producer():
    build_firms.allow_producers()
    build_firms.return_round()
    return build_firms.producer(active_since=build_firms.LONG_AGO, language="en")


@pytest.fixture
def link(staff, producer):
    return enter_survey(staff, producer).split()[-1]


def test_a_member_without_an_account_answers_by_a_link_that_never_shows_earlier_answers(link):
    visitor, entries = browser_of(None), StateChange.objects.count()
    assert "Nothing was changed" in visitor.open(link).form("verdict-heard").submit().source
    assert visitor.open(link).form("verdict-heard").submit({"verdict-heard": "perhaps"}).status == 422

    page = visitor.open(link).form("verdict-heard").submit({"verdict-heard": "disagree"}, twice=True).accepted()

    assert "Your answers were saved" in page.source
    assert "verdict-heard" not in page.form("verdict-heard").values
    page.form("verdict-heard").submit({"verdict-skills": "agree"}).accepted()
    assert VerdictBallot.objects.get().pending == {"heard": "disagree", "skills": "agree"}
    assert StateChange.objects.count() == entries
    answer("disagree", "disagree", "agree", "agree", "agree")
    assert published() == [Tally("heard", 6, 3, 0, 3)]
    assert visitor.open(link).find_form("verdict-heard") is None


def test_the_link_stops_with_a_corrected_number_and_the_next_message_has_a_new_one(staff, producer, link):
    edit(browser_of(staff), producer, contact_phone="09139998877").accepted()

    assert browser_of(None).post(link, {"verdict-heard": "agree"}).status == 403
    assert not VerdictBallot.objects.exists()
    assert browser_of(None).open(enter_survey(staff, producer, "13").split()[-1]).find_form("verdict-heard")


@pytest.mark.parametrize("reason", ["The survey has closed", "Only active firms"])
def test_the_link_says_why_it_takes_no_more_answers(staff, link, reason):
    form = browser_of(None).open(link).form("verdict-heard")
    if "closed" in reason:
        close_round(return_round=build_firms.return_round(), by=staff)
    else:
        Firm.objects.update(state=Firm.State.SUSPENDED)

    page = form.submit({"verdict-heard": "agree"})

    assert (page.status, reason in page.text, page.find_form("verdict-heard")) == (422, True, None)
    assert not VerdictBallot.objects.exists()


def test_a_representative_is_sent_to_the_survey_form(staff, firm_a, form_page):
    assert form_page.removeprefix("/en") + "\n" in enter_survey(staff, Firm.objects.get())
