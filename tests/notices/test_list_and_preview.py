"""What the secretariat sees of a notice before it is sent, and in the list afterwards."""

import datetime as dt

import pytest
from django.urls import reverse

from members.models import Network, NetworkMember
from notices.services import answer_notice
from persian.jalali import today
from tests.market import build_joint
from tests.members import build_firms
from tests.notices import build_notices

pytestmark = pytest.mark.django_db
DAY = dt.timedelta(days=1)


def test_the_list_and_the_page_count_no_firm_that_has_left_the_network(client, staff):
    firms = [build_firms.firm() for _ in range(3)]
    build_joint.network(*firms)
    notice = build_notices.notice(day=5, to_network=Network.objects.get())
    for firm in firms:
        answer_notice(notice=notice, firm=firm, is_coming=True)
    NetworkMember.objects.filter(firm=firms[0]).update(joined_on=today() - 9 * DAY, left_on=today() - DAY)
    NetworkMember.objects.filter(firm=firms[1]).update(left_on=today() + DAY)
    client.force_login(staff)

    listed = client.get(reverse("notices:list")).context["cl"].result_list
    replies = client.get(reverse("notices:notice", args=[notice.pk])).context["replies"]

    assert ([row.firms for row in listed], len(replies)) == ([2], 2)


def test_the_preview_of_a_new_notice_calls_it_neither_corrected_nor_a_joint_purchase(client, staff):
    build_firms.representative()
    client.force_login(staff)
    typed = {"sender": "office", "audience": "all", "title": "News", "text": "A new loan."}

    preview = client.post(f"/en{reverse('notices:new')}", typed).text

    assert [words in preview for words in ("Send", "Corrected on", "bought jointly")] == [True, False, False]


def test_staff_search_the_list(staff_client):
    wanted, _other = build_notices.notice(title="Loans"), build_notices.notice(title="Fair")

    response = staff_client.get(reverse("notices:list"), {"q": "loans"})

    assert list(response.context["cl"].result_list) == [wanted]
    assert f'href="{reverse("notices:notice", args=[wanted.pk])}"' in response.text


def test_old_page_parameter_still_works(staff_client):
    assert staff_client.get(reverse("notices:list"), {"page": 2}).url.endswith("?p=2")
