"""An open need is explained: questions with their answers, addenda; told to whom they concern, and never rewritten."""

import datetime as dt

import pytest
from django.contrib.auth.models import AnonymousUser
from django.urls import reverse
from django.utils import timezone

from market.models import Need, NeedAddendum, NeedQuestion
from members.models import Firm
from persian.jalali import format_day, today
from post.models import Message
from tests.market import build_needs
from tests.members import build_firms
from tests.support import build

pytestmark = pytest.mark.django_db
ASKED, SAID = "آیا آموزش هم بخشی از کار است؟", "بله، دو روز."


@pytest.fixture
def agent(db):
    build.cluster()
    return build.user("مینا راد", email="buyer@example.org")


@pytest.fixture
def need(agent):
    return build_needs.need(institution=build_needs.buyer(agent), text="متن نخست")


@pytest.fixture
def firm(firm_a):
    firm_a.email = "firm@example.org"
    firm_a.save()
    return build_needs.firm_of(firm_a, name="کارون پنهان")


def path(name, *args):
    return reverse(f"market:{name}", args=args)


def ask(client, firm, need, text=ASKED):
    client.force_login(firm.representatives.get().user)
    return client.post(path("firm_need_ask", firm.tracking_code, need.number), {"text": text})


def act(client, agent, need, name, **typed):
    client.force_login(agent)
    return client.post(path("need_act", need.number, name), typed)


def later(days):
    """A moment so many days from now, as it is typed."""
    return {"deadline_0": format_day(today() + dt.timedelta(days=days), "numeric", "fa"), "deadline_1": "12:00"}


def told(kind):
    return sorted(Message.objects.filter(key__startswith=f"need-{kind}/").values_list("to", flat=True))


def test_a_question_is_public_with_its_answer_and_names_no_firm(client, need, firm, agent, firm_b):
    rival, page = build_needs.firm_of(firm_b), path("need_detail", need.number)
    desks = [path("firm_need", one.tracking_code, need.number) for one in (firm, rival)]
    for _again in range(2):
        assert ask(client, firm, need).url == f"{desks[0]}#questions"
    assert told("question") == ["buyer@example.org"]
    assert ASKED in client.get(desks[0]).content.decode()
    client.force_login(firm_b)
    assert [ASKED in client.get(address).content.decode() for address in (desks[1], page)] == [False, False]
    client.force_login(agent)
    buyer_s = client.get(path("need_desk", need.number)).content.decode()
    assert (ASKED in buyer_s, firm.name in buyer_s) == (True, False)

    assert path("need_desk", need.number) + "#asked" in client.get(reverse("accounts:home")).content.decode()
    question = NeedQuestion.objects.get()
    for _again in range(2):
        assert act(client, agent, need, "reply", question=question.pk, text=SAID).status_code == 302
    assert told("answer") == ["firm@example.org"]
    client.logout()
    public = client.get(page).content.decode()
    assert [words in public for words in (ASKED, SAID, firm.name)] == [True, True, False]

    refused = act(client, agent, need, "reply", question=question.pk, text="نه")
    assert (refused.status_code, "نه</bdi>" in refused.text, "<textarea" in refused.text) == (422, True, False)
    question.refresh_from_db()
    assert question.answer == SAID


def test_only_who_may_answer_asks_and_only_in_time(client, need, firm, agent, case):
    for name, change in {
        "the deadline": {"deadline": timezone.now() - dt.timedelta(minutes=1)},
        "the deadline for questions": {"questions_until": today() - dt.timedelta(days=1)},
        "Bids for tenders are submitted in Setad, not here": {"setad_number": "1103"},
    }.items():
        with case(over=name):
            Need.objects.filter(pk=need.pk).update(**change)
            page = ask(client, firm, need)
            assert (page.status_code, ASKED in page.content.decode()) == (422, True)
            assert not NeedQuestion.objects.exists()
    with case(firm="suspended"):
        Firm.objects.filter(pk=firm.pk).update(state=Firm.State.SUSPENDED)
        assert ask(client, firm, need).status_code == 422
    with case(person="acts for the buyer too"):
        build_firms.representative(build_needs.firm_of(), agent)
        client.force_login(agent)
        own = Firm.objects.of(agent).get()
        assert client.post(path("firm_need_ask", own.tracking_code, need.number), {"text": ASKED}).status_code == 422
    assert not NeedQuestion.objects.exists()


def test_many_questions_in_a_row_are_no_storm_of_letters(client, need, firm):
    answers = [ask(client, firm, need, f"پرسش {number}").status_code for number in range(7)]

    assert answers == [302] * 5 + [422] * 2
    assert len(told("question")) == 5


def test_an_addendum_stands_under_the_first_words_and_is_told_to_who_answered_and_who_asked(
    client, need, firm, agent, firm_b
):
    build_needs.firm_of(build.user(email="silent@example.org"))
    offering = build_needs.firm_of(build.user(email="offer@example.org"))
    build_needs.answer(need, offering)
    build_needs.answer(need, firm, filed_by=firm.representatives.get().user)
    ask(client, firm, need)
    for _again in range(2):
        assert act(client, agent, need, "extend", text="سه شعبه افزوده شد", **later(9)).status_code == 302

    assert told("addendum") == ["firm@example.org", "offer@example.org"]
    added = NeedAddendum.objects.get()
    need.refresh_from_db()
    assert (need.text, need.deadline, timezone.localdate(need.deadline)) == (
        "متن نخست", added.deadline, today() + dt.timedelta(days=9),
    )  # fmt: skip
    client.logout()
    page = client.get(path("need_detail", need.number)).content.decode()
    assert page.index("متن نخست") < page.index("سه شعبه افزوده شد")


def test_an_addendum_gives_never_less_time_says_something_and_comes_in_time(client, need, agent, case):
    for typed, field in (({"text": "زودتر"} | later(1), "deadline"), ({"text": " "}, "text")):
        with case(typed=typed):
            page = act(client, agent, need, "extend", **typed)
            assert (page.status_code, list(page.context["extend"].errors)) == (422, [field])
            assert page.context["extend"]["text"].value() == typed["text"]
    with case(time="over"):
        build_needs.past(need)
        assert act(client, agent, need, "extend", text="دیر").status_code == 422
    with case(too="often"):
        answers = [act(client, agent, need, "extend", text=f"الحاقیه {number}").status_code for number in range(7)]
        assert answers == [302] * 5 + [422] * 2
    assert not NeedAddendum.objects.exists()


def test_the_public_page_leads_on_to_the_need_at_one_s_own_firm(client, need, firm, firm_b):
    own = path("need_own", need.number)
    assert own in client.get(path("need_detail", need.number)).content.decode()
    client.force_login(firm_b)
    assert reverse("members:register_start") in client.get(own).content.decode()
    client.force_login(firm.representatives.get().user)
    there = path("firm_need", firm.tracking_code, need.number)
    assert client.get(own).url == there
    build_firms.representative(build_needs.firm_of(), firm.representatives.get().user)
    assert there in client.get(own).content.decode()


def test_questions_never_end_after_the_answers(client, agent, need):
    client.force_login(agent)
    late = format_day(today() + dt.timedelta(days=5), "numeric", "fa")
    page = client.post(path("need_new"), {"title": "ن", "text": "ش", "questions_until": late} | later(4))

    assert "questions_until" in page.context["form"].errors


def test_a_question_without_an_answer_is_given_to_its_firm_and_the_buyer_alone(
    client, agent, need, firm, firm_a, firm_b
):
    build_needs.firm_of(firm_b)
    ask(client, firm, need)

    def seen():
        return [NeedQuestion.objects.visible_to(one).count() for one in (firm_a, agent, firm_b, AnonymousUser())]

    assert seen() == [1, 1, 0, 0]
    NeedQuestion.objects.update(answer=SAID, answered_by=agent, answered_at=timezone.now())
    assert seen() == [1, 1, 1, 1]
