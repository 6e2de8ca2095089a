"""Only the reader or a dead address ends a subscription, and one click of a mail program is enough."""

import pytest
from django.test import Client
from django.urls import reverse

from market.domain.needs.links import stop_token as market_token
from notices.domain.following_links import stop_token as follower_token
from notices.domain.links import stop_token as notice_token
from notices.models import Follower, NoticeStop
from notices.services import following as services
from post.delivery import WAITS, deliver_due
from post.models import Message
from tests.market import build_needs
from tests.notices.build_follows import READER, follower, next_morning
from tests.notices.test_following import course
from tests.post import test_mail_servers
from tests.post.mail_server import MailServer
from tests.support import build
from tests.trainings import build_trainings
from trainings.domain.links import stop_token as learner_token

pytestmark = pytest.mark.django_db
mail_to = test_mail_servers.mail_to


@pytest.mark.parametrize(
    ("reply", "stays"),
    [("554 5.7.1 Relay access denied", True), ("552 5.2.2 Mailbox full", True), ("550 5.1.1 No such user", False)],
)
def test_a_follower_is_deleted_only_for_a_dead_address(mail_to, reply, stays):
    build.cluster()
    follower("courses")
    with MailServer(unknown=[READER], refusal=reply) as server:
        mail_to(server.port)
        for _day in range(3):
            course()
            [letter] = next_morning()
            Message.objects.filter(pk=letter.pk).update(attempts=len(WAITS))  # its last attempt
            deliver_due()
            services.leave_unreached()

    assert Follower.objects.exists() == stays


def test_one_click_unsubscribes_without_a_redirect_and_a_browser_is_still_redirected():
    build.cluster()
    firm, learner = build_needs.firm_of(letters=True), build_trainings.learner(wants_jobs=True, wants_letters=True)
    urls = [
        reverse("market:need_letters_stop", args=[market_token(firm)]),
        reverse("notices:stop", args=[notice_token(firm)]),
        reverse("notices:follow_stop", args=[follower_token(follower("courses"))]),
        reverse("trainings:stop", args=[learner_token(learner)]),
        reverse("trainings:jobs_stop", args=[learner_token(learner)]),
    ]
    provider = Client(enforce_csrf_checks=True)

    assert [provider.post(url, {"List-Unsubscribe": "One-Click"}).status_code for url in urls] == [200] * 5
    learner.refresh_from_db()
    assert (learner.wants_jobs, learner.wants_letters, Follower.objects.exists()) == (False, False, False)
    assert NoticeStop.objects.filter(firm=firm).exists()
    assert [provider.post(url).status_code for url in urls] == [302] * 5


def test_no_other_redirect_is_passed_off_as_an_unsubscription(client):
    assert client.post(reverse("accounts:name"), {"List-Unsubscribe": "One-Click"}).status_code == 302
