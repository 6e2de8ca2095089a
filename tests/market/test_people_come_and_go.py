"""Links, messages and outcomes of the market follow who represents a firm or a buyer today."""

import datetime as dt

import pytest
from django.core import mail, signing
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from filing import data_checks
from filing.models import StateChange
from filing.services import record_change
from market.models import AnswerPartner, Need, NeedAnswer, NeedLetters
from market.services import joint
from market.services.answers import set_letters, withdraw_answer
from market.services.cases import check_case, reject_case
from market.services.explaining import ask_question
from market.services.needs import add_to_need, close_needs, decide_need, write_letters
from persian.jalali import today
from post.models import Message
from reports.domain.reading import joint_acts
from tests.accounts.addresses import change_email, sign_in
from tests.accounts.links import confirm_by_code
from tests.market import build_cases, build_joint, build_needs
from tests.market.people import (
    BID,
    act,
    ask_partner,
    bid,
    colleague,
    delivered,
    leave,
    link_to,
    notes,
    set_state,
    skill,
)
from tests.members import build_firms
from tests.support import build
from tests.support.papers import PDF

pytestmark = pytest.mark.django_db


@pytest.fixture
def agent():
    build.cluster()
    return build.user("مینا راد", email="buyer@example.org")


@pytest.fixture
def need(agent):
    return build_needs.need(institution=build_needs.buyer(agent), posted_by=agent, capabilities=[skill()])


@pytest.fixture
def firms():
    return build_joint.neighbours("کارون", "دزفول", "اروند")


# Links


def test_a_former_colleague_neither_reads_nor_leaves_a_joint_bid_by_the_link(client, need, firms):
    former = colleague(firms[1], "former@example.org")
    partner = ask_partner(bid(need, firms[0]), firms[1])
    link = link_to(former.email, "together")
    client.post(link, {"yes": "1", "seen": partner.stamp})
    assert StateChange.objects.get(model="market.answerpartner", new="confirmed").by == former

    leave(former)

    page = client.get(link)
    assert (page.status_code, BID in page.text, client.post(link, {"no": "1"}).status_code) == (403, False, 403)
    assert AnswerPartner.objects.get().confirmed_at is not None
    assert client.post(link_to(firms[1].person.email, "together"), {"no": "1"}).status_code == 302
    assert not AnswerPartner.objects.exists()


def test_a_former_colleague_cannot_subscribe_the_firm_but_can_unsubscribe_it(client, need):
    person = build.user(email="former@example.org")
    firm = build_needs.firm_of(person, capabilities=need.capabilities.all(), wants_requests=None)
    write_letters()
    start, stop = link_to(person.email, "letters/start"), Message.objects.get().stop_url
    leave(person)

    assert (client.post(start).status_code, NeedLetters.objects.get().is_on) == (403, False)
    set_letters(firm=firm, is_on=True)
    assert (client.post(stop).status_code, NeedLetters.objects.get().is_on) == (302, False)


def test_links_of_the_last_release_open_after_a_code_or_a_sign_in(client, need, firms):
    partner, person = ask_partner(bid(need, firms[0]), firms[1]), firms[1].person
    for name, salt, row, words in (
        ("need_together", "market.answer-partner", partner, BID),
        ("need_letters_start", "market.need-letters", firms[1], firms[1].name),
    ):
        link = reverse(f"market:{name}", args=[signing.Signer(salt=salt, sep=".").sign(str(row.pk))])
        client.force_login(firms[2].person)
        assert [words in one.get(link).text for one in (Client(), client)] == [False, False]
        client.force_login(person)
        assert words in client.get(link).text
        assert words in confirm_by_code(Client(), link, person.email).text


def test_an_invited_partner_reads_nothing_once_suspended_or_on_the_buyer_s_side(client, need, firms, agent):
    build_firms.representative(firms[2], agent)
    answer = bid(need, firms[0])
    for firm in firms[1:]:
        ask_partner(answer, firm)
    set_state(firms[1], "suspended")

    for person in (firms[1].person, agent):
        page = client.get(link_to(person.email, "together"))
        assert (page.status_code, BID in page.text, 'name="yes"' in page.text) == (200, False, False)
        assert not NeedAnswer.objects.visible_to(person).exists()


# Who is told


def test_addenda_and_withdrawals_reach_whoever_wrote_the_bid_whatever_the_firm_chose(client, need, firms, agent):
    writer, editor, _bystander = (
        colleague(firms[0], f"{name}@example.org", muted_topics=["market"]) for name in ("writer", "editor", "other")
    )
    bid(need, firms[0], writer)
    bid(need, firms[0], editor, price=5, seen=1)
    expected = sorted([firms[0].person.email, writer.email, editor.email])

    act(client, agent, need, "extend", text="ضمانت دو ساله")
    assert delivered() == expected
    act(client, agent, need, "withdraw", **{"withdraw-why": "بودجه نیست"})
    assert delivered() == expected


def test_whoever_was_told_hears_once_of_a_change_and_of_the_withdrawal(client, need, firms, agent):
    for firm in firms:
        firm.capabilities.set(need.capabilities.all())
        set_letters(firm=firm, is_on=True)
    assert len(delivered()) == 3
    bid(need, firms[0])
    set_state(firms[2], "left")
    expected = sorted(firm.person.email for firm in firms[:2])

    for _twice in range(2):
        act(client, agent, need, "extend", text="ضمانت دو ساله")
    assert delivered() == expected
    act(client, agent, need, "withdraw", **{"withdraw-why": "بودجه نیست"})
    assert delivered() == expected
    assert [message.to for message in mail.outbox if "بودجه نیست" in message.body] == [[firms[0].person.email]]


def test_an_unsent_announcement_is_replaced_by_a_change_and_dropped_by_a_withdrawal(client, need, agent):
    build_needs.firm_of(build.user(email="a@example.org"), letters=True, capabilities=need.capabilities.all())
    write_letters()
    add_to_need(need=need, deadline=need.deadline + dt.timedelta(days=3), by=agent)
    assert list(Message.objects.order_by("pk").values_list("kind_name", "state")) == [
        ("market.announcement", "dropped"),
        ("market.announcement", "waiting"),
    ]

    act(client, agent, need, "withdraw", **{"withdraw-why": "بودجه نیست"})
    assert delivered() == []


@pytest.mark.parametrize("event", ["left", "suspended", "unsubscribed", "deadline"])
def test_an_announcement_is_checked_just_before_it_is_sent(need, event):
    person = build.user(email="a@example.org")
    firm = build_needs.firm_of(person, letters=True, capabilities=need.capabilities.all())
    write_letters()
    {
        "left": lambda: leave(person),
        "suspended": lambda: set_state(firm, "suspended"),
        "unsubscribed": lambda: set_letters(firm=firm, is_on=False),
        "deadline": lambda: build_needs.past(need),
    }[event]()

    assert person.email not in delivered()
    assert Message.objects.get(to=person.email).state == "dropped"


def test_only_the_latest_of_two_unsent_deadlines_is_sent(need, firms, agent):
    bid(need, firms[0])
    for days in (1, 2):
        add_to_need(need=need, deadline=need.deadline + dt.timedelta(days=days), by=agent)

    assert delivered() == [firms[0].person.email]
    assert list(Message.objects.order_by("pk").values_list("state", flat=True)) == ["dropped", "sent"]


def test_an_invitation_to_a_joint_bid_is_not_sent_after_the_bid_was_withdrawn(need, firms):
    answer = bid(need, firms[0])
    ask_partner(answer, firms[1])
    withdraw_answer(answer=answer, by=firms[0].person)

    assert (delivered(), mail.outbox[0].subject) == ([firms[1].person.email], "پیشنهاد مشترک لغو شد")


def test_a_buyer_s_former_agent_gets_no_message_and_is_not_the_winner_s_contact(client, need, firms, agent):
    successor = build.user("سارا نوری", email="next@example.org")
    answer = bid(need, firms[0])
    ask_question(need=need, firm=firms[0], text="چند دستگاه؟", by=firms[0].person)
    leave(agent)
    client.force_login(firms[0].person)
    page = reverse("market:firm_need", args=[firms[0].tracking_code, need.number])
    assert "نمایندگان خریدار ممکن نشد" in notes(client.post(f"{page}ask/", {"text": "تا کی؟"}, follow=True))
    assert delivered() == []

    build_cases.agent(need.institution, successor)
    build_needs.past(need)
    close_needs()
    assert delivered() == [successor.email]
    decide_need(need=need, outcome="local", winner=answer.pk, why="بهتر بود", by=successor)
    text = client.get(page).text
    assert (successor.email in text, agent.email in text) == (True, False)


def test_the_decision_on_a_case_is_not_sent_to_somebody_who_left_meanwhile(firms, staff):
    former = colleague(firms[0], "former@example.org")
    case = check_case(case=build_cases.case(by=former, firm=firms[0]), by=staff, seen=0, supply="no")
    reject_case(case=case, by=staff, seen=case.row_version, reason="تکراری")
    leave(former)

    assert delivered() == [firms[0].person.email]


def test_the_winner_s_sms_differs_from_the_losers(need, agent):
    people = [build.user(email=None, mobile=f"+98916111220{n}") for n in range(2)]
    won, _lost = (bid(need, build_needs.firm_of(person), person) for person in people)
    decide_need(need=build_needs.past(need), outcome="local", winner=won.pk, why="بهتر بود", by=agent)

    assert [Message.objects.get(to=person.mobile).body.splitlines()[0] for person in people] == [
        f"پیشنهاد شما برنده شد: {need}",
        f"پیشنهاد شما انتخاب نشد: {need}",
    ]


def test_opening_a_request_reports_who_will_be_notified_and_names_the_unreachable_to_staff_only(client, agent, staff):
    able = {"capabilities": [skill()]}
    build_needs.firm_of(build.user(), letters=True, **able)
    build_needs.firm_of(build.user(), **able)
    imported = build_needs.firm_of(name="بی‌نشان", wants_requests=None, contact_email="", contact_phone="", **able)
    buyer = build_needs.buyer(agent)
    told = [
        notes(act(client, person, build_needs.need("draft", institution=buyer, **able), "open", seen=0))
        for person in (agent, staff)
    ]

    assert all("به ۱ بنگاه اطلاع داده می‌شود" in text and "۱ بنگاه مرتبط دریافت" in text for text in told)
    assert [imported.name in text for text in told] == [False, True]
    assert (write_letters(), NeedLetters.objects.filter(firm=imported).exists()) == (1, False)


def test_a_verified_new_address_replaces_the_old_one_in_the_contact_line(client, need, agent):
    Need.objects.update(contact="buyer@example.org یا chief.buyer@example.org")
    sign_in(client, agent)
    change_email(client, "new@example.org")

    assert Need.objects.get().contact == "new@example.org یا chief.buyer@example.org"


# The seal


def test_the_admin_does_not_tell_who_bid_until_the_deadline(client, need, firms, administrator):
    answer = bid(need, firms[0], upload=SimpleUploadedFile("a.pdf", PDF))
    partner = ask_partner(answer, firms[1])
    joint.confirm_partner(partner=partner, seen=partner.stamp, by=firms[1].person)
    ask_question(need=need, firm=firms[1], text="چند؟", by=firms[1].person)
    withdraw_answer(answer=bid(need, firms[2]), by=firms[2].person)
    client.force_login(administrator)

    def named():
        pages = ("filing_statechange", "filing_storedfile", "post_message")
        texts = [client.get(reverse(f"admin:{page}_changelist")).text for page in pages]
        return [[firm.name for firm in firms if firm.name in text or firm.person.email in text] for text in texts]

    assert named() == [[], [], []]
    entry = StateChange.objects.filter(model="market.needanswer").earliest("pk")
    assert client.get(reverse("admin:filing_statechange_change", args=[entry.pk])).status_code in (302, 404)
    build_needs.past(need)
    assert named() == [["کارون", "دزفول"], ["کارون"], []]


def test_the_page_that_deletes_a_network_names_no_partner_of_a_sealed_bid(client, need, firms, staff):
    partner = ask_partner(bid(need, firms[0]), firms[1])
    client.force_login(staff)

    page = client.get(reverse("admin:members_network_delete", args=[partner.network_id]))
    assert (len(page.context["protected"]), firms[1].name in page.text) == (1, False)


def test_no_count_moves_with_a_bidder_s_membership_or_reach_before_the_deadline(client, need, firms, agent):
    before = notes(act(client, agent, need, "extend", text="یک"))
    bid(need, firms[0])
    assert notes(act(client, agent, need, "extend", text="دو")) == before

    set_state(firms[0], "suspended")
    page = client.get(reverse("market:need_desk", args=[need.number]))
    assert (page.context["need"].answer_count, "عضو فعال نیست" in page.text) == (1, False)


# Firms that left


@pytest.mark.parametrize(("state", "outcome"), [("left", "local"), ("suspended", "outside")])
def test_a_former_member_s_bid_is_marked_and_is_no_purchase_within_the_cluster(
    client, need, firms, agent, state, outcome
):
    answer = bid(need, firms[0])
    bid(need, firms[1])
    set_state(firms[0], state)
    build_needs.past(need)
    client.force_login(agent)
    page = reverse("market:need_desk", args=[need.number])
    assert "کارون (عضو فعال نیست)" in client.get(page).text

    act(
        client,
        agent,
        need,
        "outcome",
        outcome=outcome,
        winner=answer.pk,
        why="ارزان",
        decided_on=build_needs.today_words(),
    )
    assert (Need.objects.get().outcome, NeedAnswer.objects.get(state="chosen")) == ("outside", answer)
    assert delivered() == sorted(firm.person.email for firm in firms[:2])

    set_state(firms[0], "active")
    set_state(firms[1], "left")
    assert [row.is_from_non_member for row in client.get(page).context["answers"]] == [True, False]


def test_a_partner_that_left_is_marked_and_makes_no_joint_contract(client, need, firms, agent):
    answer = bid(need, firms[0])
    partner = ask_partner(answer, firms[1])
    joint.confirm_partner(partner=partner, seen=partner.stamp)
    set_state(firms[1], "left")
    build_needs.past(need)

    page = act(
        client,
        agent,
        need,
        "outcome",
        outcome="local",
        winner=answer.pk,
        why="ارزان",
        decided_on=build_needs.today_words(),
    )
    assert (page.text.count("عضو فعال نیست"), Need.objects.get().outcome) == (1, "local")
    assert [list(rows(today(), today())) for rows in (joint_acts.won, joint_acts.active)] == [[], []]


def test_staff_review_what_was_recorded_as_won_by_a_firm_that_had_left(firms):
    needs = [build_needs.need("decided", outcome="local") for _firm in firms]
    for need, firm, days in zip(needs, firms, (-1, 1), strict=False):
        build_needs.answer(need, firm, state="chosen")
        record_change(firm, by=None, old="active", new="left", at=need.changed_at + dt.timedelta(days=days))

    assert [finding.key for finding in data_checks.open_findings("market.former_members")] == [needs[0].key]


# Forms whose subject closed


def test_every_form_of_a_closed_request_shows_what_was_typed_and_no_button(client, need, firms, agent):
    bid(need, firms[0])
    question = ask_question(need=need, firm=firms[0], text="چند؟", by=firms[0].person)
    decide_need(need=build_needs.past(need), outcome="cancelled", why="نشد", by=agent)
    Need.objects.update(case=build_cases.row())
    own = reverse("market:firm_need", args=[firms[0].tracking_code, need.number])
    buyer, text = reverse("market:need_desk", args=[need.number]), "نوشته بلند من"
    set_state(firms[1], "suspended")

    for person, url, data in (
        (firms[0].person, own, {"text": text, "seen": 1}),
        (firms[0].person, f"{own}ask/", {"text": text}),
        (firms[0].person, f"{own}partners/", {"firm": firms[2].pk, "share": "10", "task": text}),
        (firms[1].person, reverse("market:firm_case_new", args=[firms[1].tracking_code]), {"text": text}),
        (agent, f"{buyer}extend/", {"text": text}),
        (agent, f"{buyer}reply/", {"text": text, "question": question.pk}),
        (agent, f"{buyer}withdraw/", {"withdraw-why": text}),
        (agent, f"{buyer}outcome/", {"why": text, "outcome": "outside", "decided_on": build_needs.today_words()}),
        (agent, f"{buyer}case/", {"text": text}),
    ):
        client.force_login(person)
        page = client.post(url, data).text
        assert ('id="typed"' in page, f"{text}</bdi>" in page, "<textarea" in page) == (True, True, False), url
