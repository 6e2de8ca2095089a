"""What people do in the market's tests: bid, join, leave, and receive messages."""

import re
from decimal import Decimal

from django.core import mail
from django.urls import reverse
from django.utils import timezone

from market.services import joint
from market.services.answers import file_answer
from market.services.needs import write_letters
from members.models import Firm
from post.models import Message
from tests.members import build_firms
from tests.post.rounds import work_once
from tests.support import build

BID = "پیشنهاد محرمانه"


def skill():
    return build_firms.capability("repair", "تعمیر")


def bid(need, firm, by=None, **fields):
    return file_answer(need=need, firm=firm, text=BID, by=by or firm.person, **fields)


def ask_partner(answer, firm):
    return joint.ask_partner(answer=answer, firm=firm, share=Decimal(30), task="نصب", by=answer.filed_by)


def colleague(firm, email, **fields):
    user = build.user(email=email)
    build_firms.representative(firm, user, **fields)
    return user


def leave(user):
    user.representations.update(left_at=timezone.now())
    user.agencies.update(left_at=timezone.now())


def set_state(firm, state):
    Firm.objects.filter(pk=firm.pk).update(state=state)


def link_to(address, part):
    return re.search(rf"/market/needs/{part}/\S+", Message.objects.filter(to=address).latest("pk").body)[0]


def delivered():
    """The addresses that the worker's next round writes to."""
    mail.outbox.clear()
    write_letters()
    work_once()
    return sorted(address for message in mail.outbox for address in message.to)


def act(client, agent, need, step, **data):
    client.force_login(agent)
    return client.post(reverse("market:need_act", args=[need.number, step]), data, follow=True)


def notes(page):
    return " ".join(str(message) for message in page.context["messages"])
