"""Without a gateway for SMS nobody is offered a mobile number, and none that is written counts as sent."""

import pytest
from django.core.checks import run_checks
from django.urls import reverse

from ops.checks import TAG
from post.delivery import deliver_due
from post.models import Message
from post.services import send_later
from tests.support import build
from tests.trainings import build_trainings as make

pytestmark = pytest.mark.django_db
MOBILE = "09121234567"


@pytest.fixture(autouse=True)
def no_gateway(settings):
    settings.SMS_GATEWAY = "post.channels.ConsoleSms"


@pytest.fixture
def doors():
    """Where somebody gives an address: the page, the name of the box, what else the form needs."""
    return [
        (reverse("account_signup"), "login", {"full_name": "زهرا کریمی", "password1": "a long test password"}),
        (reverse("account_request_login_code"), "login", {}),
        (reverse("account_reset_password"), "email", {}),
        (reverse("trainings:enrol", args=[make.course().slug]), "contact", {"full_name": "زهرا کریمی"}),
        (reverse("trainings:mine"), "contact", {}),
        (reverse("members:register_start"), "contact", {}),
        (reverse("ideas:submit_start"), "contact", {}),
    ]


def test_no_door_offers_or_takes_a_mobile_number(client, doors):
    for address, box, more in doors:
        page = client.get(address)
        assert (address, page.status_code, "همراه" in page.text) == (address, 200, False)

        refused = client.post(address, more | {box: MOBILE})
        assert (address, "در حال حاضر امکان ارسال پیامک وجود ندارد" in refused.text) == (address, True)
    assert Message.objects.count() == 0


def test_with_a_gateway_every_door_offers_it(client, doors, settings):
    settings.SMS_GATEWAY = "tests.support.gateway.SilentSms"

    assert [address for address, _box, _more in doors if "همراه" not in client.get(address).text] == []


def test_who_has_a_mobile_number_still_signs_in_by_password(client):
    build.user(email=None, mobile="+989121234567")
    assert "همراه" in client.get(reverse("account_login")).text

    answer = client.post(reverse("account_login"), {"login": MOBILE, "password": "a long test password"})

    assert answer.status_code == 302


def test_an_sms_did_not_leave_and_staff_see_it():
    send_later(channel="sms", to="+989121234567", subject="", body="خبر", key="news", at_once=True)

    assert deliver_due() == 0
    assert Message.objects.values_list("state", "attempts", "last_error").get() == (
        "failed", 1, "Refused: There is no gateway for SMS: set SMS_GATEWAY.",
    )  # fmt: skip


@pytest.mark.parametrize(
    ("gateway", "found"),
    [
        ("", ["portal.W004"]),
        ("post.channels.ConsoleSms", ["portal.W004"]),
        ("post.channels.PrintedSms", ["portal.W004"]),
        ("nowhere.Gateway", ["portal.E005"]),
        ("tests.support.gateway.SilentSms", []),
    ],
)
def test_the_check_before_deployment_says_so(settings, gateway, found):
    settings.SMS_GATEWAY, settings.STAFF_SECOND_FACTOR = gateway, True

    assert [message.id for message in run_checks(tags=[TAG], include_deployment_checks=True)] == found
