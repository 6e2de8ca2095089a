"""The role "council member" gives access while the seat lasts, and to those who never had a seat."""

import datetime as dt

import pytest
from django.contrib.auth.models import Group
from django.urls import reverse

from accounts.domain import roles
from accounts.registries import waiting
from filing import data_checks
from ideas.services.scoring import scorers
from persian.jalali import today
from tests.council.build_minutes import FAR
from tests.council.build_proposals import coming, paper_at
from tests.support import build

pytestmark = pytest.mark.django_db
DAY = dt.timedelta(days=1)
ENDED = (-30, -1)


def seat(user, first, last):
    """Its first and last day are counted from today."""
    return build.seat(
        "زهرا", user=user, valid_from=today() + first * DAY, valid_to=None if last is None else today() + last * DAY
    )


def status_of(response):
    response.getvalue()  # reading a download to its end closes the file
    return response.status_code


def test_drafts_and_confidential_papers_open_only_while_a_seat_is_held(client, council_member, facilitator, case):
    item = build.agenda_item(coming())
    build.decision(item, confidential_until=FAR)
    addresses = [reverse("council:meeting_detail", args=[item.meeting.key])]
    addresses.append(reverse("filing:file", args=[paper_at(item, facilitator).file_id]))
    client.force_login(council_member)
    histories = {
        "never held a seat": ([], True),
        "on the last day": ([(-30, 0)], True),
        "the day after": ([ENDED], False),
        "elected again": ([ENDED, (0, None)], True),
        "between two terms": ([ENDED, (1, None)], False),
        "before the first term": ([(1, None)], True),
    }

    for name, (terms, has_access) in histories.items():
        with case(history=name):
            for term in terms:
                seat(council_member, *term)
            assert [status_of(client.get(address)) for address in addresses] == [200 if has_access else 404] * 2
            assert (council_member in scorers()) == has_access


def test_other_roles_and_other_members_keep_their_access(supervisor, council_member):
    supervisor.groups.add(Group.objects.get(name=roles.COUNCIL_MEMBER))
    seat(supervisor, *ENDED)
    seat(None, *ENDED)

    assert supervisor.get_all_permissions() == roles.ROLES[roles.SUPERVISOR]
    assert council_member.get_all_permissions() == roles.ROLES[roles.COUNCIL_MEMBER]


def test_a_former_member_signs_in_to_a_page_that_opens(client, council_member):
    seat(council_member, *ENDED)
    client.force_login(council_member)

    assert client.get(waiting.landing_for(council_member)).status_code == 200


def test_who_keeps_access_because_the_seat_went_to_another_account_is_listed(council_member, supervisor):
    held = seat(council_member, -30, None)
    assert data_checks.open_findings("council.roles_without_seat") == []

    held.user = supervisor
    held.save()

    [finding] = data_checks.open_findings("council.roles_without_seat")
    assert (finding.key, "محرمانه" in finding.problem) == (str(council_member.pk), True)
