"""A firm answers a gathering from its account, in an office without email or SMS."""

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from members.models import Representative
from notices.models import NoticeReply
from tests.members import build_firms
from tests.notices import build_notices
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.usefixtures("db", "english", "no_messages")


@pytest.fixture
def reply_url(client):
    user = build.user()
    build_firms.representative(build_firms.firm(), user)
    build_notices.notice(day=3)
    client.force_login(user)
    page = html.fromstring(client.get(reverse("accounts:home")).text)
    return page.xpath("//main//a[contains(@href, '/notices/read/')]/@href")[0]


def test_representative_replies(client, reply_url):
    submit_form(client, reply_url, {"is_coming": "yes", "names": "Omid Tak"})
    assert NoticeReply.objects.get().names == "Omid Tak"


def test_former_representative_is_refused(client, reply_url):
    Representative.objects.update(left_at=timezone.now())
    assert client.get(reply_url).status_code == 403
