"""Two records of one firm become one: everything moves, conflicts are shown first, the old address redirects."""

import datetime as dt

import pytest
from django.utils import timezone

from filing.models import StateChange
from market.models import AnswerPartner, Need, NeedAnswer, NeedLetters
from members.models import DirectoryEntry, Firm, FirmReturn, FirmReview, NetworkMember
from members.registries import merging as rules
from members.services.leaving import leave_cluster, reinstate_firm
from members.services.merging import merge_firms
from members.services.snapshots import count_unpublished
from notices.domain.links import stop_token
from notices.models import NoticeReply, NoticeStop
from notices.services import write_letters
from persian.jalali import today
from post.models import Message
from tests.ideas import build_ideas
from tests.market import build_cases, build_joint, build_needs
from tests.members import build_firms, build_review
from tests.members.build_firms import LONG_AGO
from tests.members.staff_pages import browser_of, messages_of, page_of, url
from tests.notices import build_notices
from tests.support import build
from tests.trainings import build_jobs, build_trainings

pytestmark = pytest.mark.django_db


@pytest.fixture
def office(staff):
    return browser_of(staff)


@pytest.fixture
def keep():
    return build_firms.firm("کارون", slug="karun", active_since=LONG_AGO)


@pytest.fixture
def duplicate():
    return build_firms.firm("شرکت كارون", slug="karun-co", active_since=LONG_AGO)


def preview(office, keep, duplicate):
    return office.open(url("admin:members_firm_merge", keep.pk), {"duplicate": duplicate.pk})


def merge(office, keep, duplicate, choose=None):
    """``choose``: the row to retain in the one conflict that there is."""
    form = preview(office, keep, duplicate).form("seen")
    choice = {name: choose.pk for name in form.names if choose and name.startswith(choose._meta.model_name)}
    form.submit(choice).accepted()
    keep.refresh_from_db()
    duplicate.refresh_from_db()


def test_every_relation_to_a_firm_has_a_rule_that_can_work():
    """Register one for a new foreign key to Firm: see members/registries/merging.py."""
    assert rules.problems() == []


@pytest.mark.parametrize(
    ("label", "rule", "problem"),
    [
        ("ideas.Idea.firm", None, "has no rule in members.registries.merging"),
        ("members.FirmReturn.firm", rules.Move(), "needs OnePer(fields=('year',))"),
        ("notices.NoticeStop.firm", rules.Move(), "needs OnePer(fields=())"),
        ("members.FirmReview.firm", rules.Move(), "is append-only and must stay"),
    ],
)
def test_a_relation_without_a_usable_rule_is_found_and_stops_a_merge(
    monkeypatch, staff, keep, duplicate, label, rule, problem
):
    monkeypatch.setitem(rules.RULES, label, rule)

    assert rules.problems() == [f"{label} {problem}"]
    with pytest.raises(LookupError):
        merge_firms(keep=keep, duplicate=duplicate, by=staff)
    assert Firm.objects.active().count() == 2


@pytest.mark.engines
def test_the_rows_of_every_app_move_and_frozen_rows_stay_as_they_were(office, staff, keep, duplicate):
    person, both = build_firms.representative(duplicate).user, build_firms.representative(keep).user
    build_firms.representative(duplicate, both)
    build_review.document(duplicate)
    duplicate.enquiries.create(name="خریدار", contact="buyer@example.org", text="سلام")
    duplicate.changes.create(before={"city": "اهواز"}, after={"city": "دزفول"}, asked_by=person)
    step = FirmReview.objects.create(firm=duplicate, round=1, act="approved", note="یادداشت قدیمی")
    build_firms.firm_return(duplicate)
    build_joint.network(duplicate)
    build_needs.answer(build_needs.need(), duplicate)
    build_cases.row(firm=duplicate)
    build_ideas.idea(firm=duplicate)
    build_jobs.vacancy(duplicate)
    learner = build_trainings.learner(added_by_firm=duplicate)
    build_trainings.enrolment(build_trainings.course(), learner, firm=duplicate)
    NoticeReply.objects.create(notice=build_notices.notice(day=3), firm=duplicate, is_coming=True)
    before = {relation.label: relation.of(duplicate).count() for relation, _rule in rules.moving()}
    audit = list(StateChange.objects.order_by("pk").values())
    assert f"These people gain access to it: {person} " in preview(office, keep, duplicate).text

    merge(office, keep, duplicate)

    assert sum(map(bool, before.values())) == 13
    assert [relation.label for relation, _rule in rules.moving() if relation.of(duplicate)] == []
    moved = {relation.label: relation.of(keep).count() for relation, _rule in rules.moving()}
    assert moved == before | {"members.Representative.firm": 3, "members.Firm.merged_into": 1}
    assert {row.user for row in keep.representatives.current()} == {person, both}
    assert keep.changes.get().state == "withdrawn"
    assert FirmReview.objects.get(pk=step.pk).firm == duplicate
    assert list(StateChange.objects.order_by("pk").values())[: len(audit)] == audit
    assert "یادداشت قدیمی" in page_of(office, keep, tab="history").text
    assert sorted(to for to, _body in messages_of()) == sorted([person.email, both.email])


def test_the_old_addresses_lead_to_the_record_that_was_kept(client, office, staff, keep, duplicate):
    own, last = browser_of(build_firms.representative(duplicate).user), build_firms.firm(slug="last")
    unsubscribe = url("notices:stop", stop_token(duplicate))

    merge(office, keep, duplicate)

    moved = client.get("/members/karun-co/")
    assert (moved.status_code, moved["Location"]) == (301, "/members/karun/")
    row = client.get("/api/v1/firms/karun-co", follow=True)
    assert (row.redirect_chain, row.json()["slug"]) == ([("/api/v1/firms/karun", 301)], "karun")
    assert client.get("/members/karun-co/write/")["Location"] == "/members/karun/write/"
    assert own.open(f"/members/desk/{duplicate.tracking_code}/people/").url.endswith(f"{keep.tracking_code}/people/")
    assert page_of(office, duplicate).url == page_of(office, keep).url
    assert list(office.open(url("admin:members_firm_changelist")).response.context["cl"].result_list) == [last, keep]
    client.post(unsubscribe, {"List-Unsubscribe": "One-Click"})
    assert NoticeStop.objects.get().firm == keep

    merge(office, last, keep)
    assert client.get("/members/karun-co/")["Location"] == "/members/last/"
    leave_cluster(firm=last, by=staff)
    assert [client.get(path).status_code for path in ("/members/karun-co/", "/api/v1/firms/karun-co")] == [404, 404]


@pytest.mark.engines
@pytest.mark.parametrize("retained", [0, 1])
def test_staff_choose_the_survey_response_and_published_totals_do_not_move(client, office, keep, duplicate, retained):
    responses = [build_firms.firm_return(firm, staff=people) for firm, people in ((keep, 11), (duplicate, 12))]
    for _number in range(4):
        build_firms.firm_return(staff=10)
    published = client.get("/api/v1/firm-returns").json()["rows"]
    assert "Both answered the 1403 survey" in preview(office, keep, duplicate).text

    merge(office, keep, duplicate, choose=responses[retained])

    survey = build_firms.return_round()
    assert keep.returns.get() == responses[retained]
    assert [amounts[:2] for amounts in survey.sums.values()] == [[5, 51 + retained]]
    assert (FirmReturn.objects.count(), count_unpublished(survey)) == (6, 0)
    assert client.get("/api/v1/firm-returns").json()["rows"] == published != []


def test_the_preview_says_nothing_of_sealed_bids_and_the_later_one_stands(office, keep, duplicate):
    need, without_bids = build_needs.need(), preview(office, keep, duplicate)
    first, later = build_needs.answer(need, keep), build_needs.answer(need, duplicate)

    page = preview(office, keep, duplicate)
    assert (page.text, page.form("seen").values["seen"]) == (
        without_bids.text,
        without_bids.form("seen").values["seen"],
    )
    merge(office, keep, duplicate)

    rows = NeedAnswer.objects.values_list("pk", "firm", "state")
    assert list(rows) == [(first.pk, duplicate.pk, "withdrawn"), (later.pk, keep.pk, "submitted")]


def test_staff_choose_between_unsealed_bids_but_an_award_stands(office, keep, duplicate):
    closed, decided = build_needs.need(Need.State.CLOSED), build_needs.need(Need.State.DECIDED)
    earlier, _later = build_needs.answer(closed, keep), build_needs.answer(closed, duplicate)
    won = build_needs.answer(decided, duplicate, state="chosen")
    lost = build_needs.answer(decided, keep, state="not_chosen")
    text = preview(office, keep, duplicate).text
    assert f"Both bid on “{closed}”" in text
    assert f"Both bid on “{decided}”" in text

    merge(office, keep, duplicate, choose=earlier)

    assert list(keep.need_answers.values_list("pk", "state")) == [(earlier.pk, "submitted"), (won.pk, "chosen")]
    assert NeedAnswer.objects.get(pk=lost.pk).state == "not_chosen"


def test_a_merged_firm_is_not_its_own_partner_or_rival(office, keep, duplicate):
    third = build_firms.firm()
    network = build_joint.network(keep, duplicate, third)

    def joint(need, leader, *partners):
        bid, facts = build_needs.answer(need, leader), {"network": network, "confirmed_at": timezone.now()}
        for firm in partners:
            AnswerPartner.objects.create(answer=bid, firm=firm, share=20, task="طراحی", **facts)
        return bid

    joint(build_needs.need(), keep, duplicate)
    shared = joint(build_needs.need(), third, keep, duplicate)
    build_needs.answer(joint(build_needs.need(), third, duplicate).need, keep)

    merge(office, keep, duplicate)

    assert list(AnswerPartner.objects.values_list("answer", "firm", "share")) == [(shared.pk, keep.pk, 40)]


def test_networks_and_replies_count_the_firm_once_and_an_opt_out_stands(office, keep, duplicate):
    network, notice = build_joint.network(keep), build_notices.notice(day=3)
    network.members.create(firm=duplicate, joined_on=LONG_AGO, left_on=today() + dt.timedelta(days=5))
    yes = NoticeReply.objects.create(notice=notice, firm=keep, is_coming=True)
    NoticeReply.objects.create(notice=notice, firm=duplicate, is_coming=False)
    NeedLetters.objects.bulk_create([NeedLetters(firm=keep, is_on=True), NeedLetters(firm=duplicate, is_on=False)])

    merge(office, keep, duplicate, choose=yes)

    assert list(NetworkMember.objects.values_list("firm", "joined_on", "left_on")) == [(keep.pk, LONG_AGO, None)]
    assert list(NoticeReply.objects.all()) == [yes]
    assert list(NeedLetters.objects.values_list("firm", "is_on")) == [(keep.pk, False)]


def test_queued_messages_follow_and_nobody_gets_one_twice(office, keep, duplicate):
    both, newcomer = build_firms.representative(keep).user, build_firms.representative(duplicate).user
    build_firms.representative(duplicate, both)
    notice = build_notices.notice(day=3)
    write_letters()

    merge(office, keep, duplicate)

    waiting = Message.objects.about(notice).filter(state="waiting")
    assert sorted((row.to, row.facts["firm"]) for row in waiting) == sorted(
        [(both.email, keep.pk), (newcomer.email, keep.pk)]
    )


def test_blanks_are_filled_but_nothing_that_the_duplicate_hid_becomes_public(office, keep):
    details = {"about": "راز", "shows_about": False, "website": "https://karun.example", "city": "دزفول"}
    duplicate = build_firms.firm(**details)
    text = preview(office, keep, duplicate).text
    assert "Show description publicly" in text
    assert "The national IDs or licence numbers differ" in text

    merge(office, keep, duplicate)

    assert (keep.about, keep.city) == ("راز", "اهواز")
    assert list(DirectoryEntry.objects.values_list("firm", "about", "website")) == [(keep.pk, "", details["website"])]


def test_the_consent_of_a_record_that_left_does_not_list_a_member_who_refuses_it_today(office, staff):
    old = build_firms.producer("زهرا بافنده", is_listed=True, active_since=LONG_AGO)
    leave_cluster(firm=old, by=staff)
    new = build_firms.producer("زهرا بافنده", is_listed=False, active_since=today())

    merge(office, old, new)

    assert (old.state, old.is_listed, DirectoryEntry.objects.exists()) == ("active", False, False)


def test_an_old_record_that_left_takes_over_the_membership_with_the_gap_between(office, staff, keep):
    left_at = timezone.now() - dt.timedelta(days=400)
    Firm.objects.filter(pk=keep.pk).update(state="left")
    FirmReview.objects.create(firm=keep, round=1, act="left", at=left_at)
    new = build_firms.firm(national_id=keep.national_id, active_since=today(), state="suspended")

    merge(office, keep, new)

    assert (keep.state, keep.active_since) == ("suspended", LONG_AGO)
    assert list(keep.gaps.values_list("left_on", "rejoined_on")) == [(timezone.localdate(left_at), today())]
    leave_cluster(firm=keep, by=staff)
    assert reinstate_firm(firm=keep, by=staff, reason="اشتباه").firm.state == "suspended"


def test_a_conflict_that_arose_after_the_preview_is_shown_before_anything_is_merged(office, keep, duplicate):
    build_joint.network(keep)
    form = preview(office, keep, duplicate).form("seen")
    NetworkMember.objects.create(network=keep.networks.get().network, firm=duplicate, joined_on=today())

    page = form.submit()

    assert (page.status, Firm.objects.active().count()) == (422, 2)
    assert "Both are in the network" in page.text
    page.form("seen").submit().accepted()
    assert form.submit({"seen": "again"}).status == 409


@pytest.mark.usefixtures("second_clerk")
def test_who_may_merge_which_records(office, staff, facilitator, keep, duplicate):
    address, sample, own = (
        url("admin:members_firm_merge", keep.pk),
        build_firms.firm(is_sample=True),
        build_firms.firm(),
    )
    build_firms.representative(own, staff)
    build.cluster()

    assert [link for link in office.open(address).links if "duplicate" in link] == [
        f"{address}?duplicate={duplicate.pk}"
    ]
    assert [office.get(address, {"duplicate": other.pk}).status for other in (keep, sample, own)] == [409] * 3
    assert browser_of(facilitator).get(address, {"duplicate": duplicate.pk}).status == 403
