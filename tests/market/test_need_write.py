"""A buyer writes to each firm that made an offer, listed or not, once the offers are open."""

import pytest
from django.urls import reverse

from members.models import Enquiry
from post.models import Message
from tests.market import build_needs
from tests.support import build

pytestmark = pytest.mark.django_db
SENT = {"name": "مینا", "contact": "buyer@example.org", "text": "کی می‌توانید بیایید؟", "key": "k1"}


def test_the_buyer_writes_to_a_firm_that_is_in_no_directory(client, firm_a, firm_b):
    build.cluster()
    shop = build_needs.firm_of(firm_a, name="تعمیرگاه", is_listed=False)
    buyer = build_needs.buyer(firm_b)
    need = build_needs.need("closed", institution=buyer)
    answer = build_needs.answer(need, shop)
    write = reverse("market:need_write", args=[need.number, answer.pk])
    client.force_login(firm_b)

    assert f'href="{write}"' in client.get(reverse("market:need_desk", args=[need.number])).content.decode()
    assert "تعمیرگاه" in client.get(write).content.decode()
    assert client.post(write, SENT).url == write
    assert Enquiry.objects.get().firm == shop
    assert SENT["text"] in Message.objects.get(to=firm_a.email).body


def test_nobody_writes_to_who_answered_under_seal_or_answered_somebody_else(client, firm_a, firm_b, council_member):
    shop = build_needs.firm_of(firm_a)
    buyer = build_needs.buyer(firm_b)
    sealed = build_needs.answer(build_needs.need(institution=buyer), shop)
    other = build_needs.answer(build_needs.need("closed", institution=build_needs.buyer(key="other")), shop)
    client.force_login(firm_b)
    for answer in (sealed, other):
        for sent in (client.get, client.post):
            assert sent(reverse("market:need_write", args=[answer.need.number, answer.pk])).status_code == 404

    client.force_login(council_member)
    assert client.get(reverse("market:need_write", args=[sealed.need.number, sealed.pk])).status_code == 403
