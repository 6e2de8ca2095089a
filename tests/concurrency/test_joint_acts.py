"""Firms of a network act at once: nobody stands behind two answers, the leader keeps a share, one result stands."""

import datetime as dt

import pytest

from market.models import NeedAnswer
from market.services.answers import file_answer
from market.services.joint import ask_partner, confirm_partner
from notices.models import Notice
from notices.services import answer_notice
from notices.services.buying import note_and_tell
from persian.jalali import today
from post.models import Message
from tests.concurrency.test_edit_plan import at_once
from tests.concurrency.test_rooms import trying
from tests.market import build_joint, build_needs
from tests.notices import build_notices
from tests.support import build

pytestmark = [pytest.mark.race, pytest.mark.django_db(transaction=True)]
ROUNDS = 4


@pytest.fixture
def firms(groups):
    build.cluster()
    return build_joint.neighbours("کارون", "دز", "اروند")


def test_a_firm_that_confirms_and_answers_at_once_stands_behind_one_answer(firms):
    leader, partner, _other = firms
    for _turn in range(ROUNDS):
        need = build_needs.need(institution=build_needs.buyer())
        answer = build_needs.answer(need, leader)
        asked = ask_partner(answer=answer, firm=partner, share=40, task="نصب", by=leader.person)

        done = at_once(
            trying(confirm_partner, partner=asked, seen=asked.stamp, by=partner.person),
            trying(file_answer, need=need, firm=partner, text="خودمان", by=partner.person),
        )

        assert sorted(done) == ["done", "refused"]
        assert NeedAnswer.objects.behind([partner.pk]).filter(need=need).count() == 1


def test_shares_given_at_once_leave_something_to_the_leader(firms):
    leader, *others = firms
    for _turn in range(ROUNDS):
        answer = build_needs.answer(build_needs.need(institution=build_needs.buyer()), leader)
        asked = {"answer": answer, "share": 60, "task": "نصب", "by": leader.person}

        done = at_once(*(trying(ask_partner, firm=firm, **asked) for firm in others))

        assert (sorted(done), answer.partners.count()) == (["done", "refused"], 1)


def test_a_purchase_that_two_note_at_once_has_one_result_that_is_told_once(firms):
    network, day = firms[0].networks.get().network, today()
    for _turn in range(ROUNDS):
        call = build_notices.notice(firms[0].person, to_network=network, from_network=network, unit="عدد", last_day=day)
        Notice.objects.filter(pk=call.pk).update(sent_at=call.sent_at - dt.timedelta(days=60))
        answer_notice(notice=call, firm=firms[1], is_coming=True, people=0, amount=3)
        Notice.objects.filter(pk=call.pk).update(last_day=day - dt.timedelta(days=1))
        noted = {"notice": call, "bought_on": day, "price": None, "by": firms[0].person}

        done = at_once(*(trying(note_and_tell, bought=text, **noted) for text in ("از تهران", "از اهواز")))

        assert sorted(done) == ["done", "refused"]
        assert Message.objects.filter(key__startswith=f"notice-bought/{call.pk}/").count() == 1
