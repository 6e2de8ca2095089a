"""A personal link checks at each use that its holder may still use it. The page here is a group's, for its members."""

import datetime as dt

import pytest
import time_machine
from django.contrib.auth.models import Group
from django.core import signing
from django.http import HttpResponse
from django.test import Client
from django.urls import path
from django.utils import timezone

from accounts.domain.links import Claim, PersonalLink, PlainLink, Refusal, read_legacy
from accounts.services.proof import note_earlier
from accounts.views.guards.link_pages import link_view
from cluster_portal import urls
from post.models import Message
from tests.accounts.links import ask_for_code, code_sent_to, confirm_by_code, enter_code
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.urls(__name__)]
GUEST = "guest@example.org"


def old_claim(token):
    key, _dash, user = (read_legacy(token, "old") or "").partition("-")
    return Claim(key, user_id=int(user) if user else None) if key else None


def link_for(purpose):
    return PersonalLink(
        purpose=purpose,
        lifetime=dt.timedelta(days=3),
        find=lambda key: Group.objects.filter(pk=key).first(),
        holders=lambda group: [*group.user_set.all(), GUEST],
        refusal="You left the group.",
        legacy=old_claim,
    )


LINK = link_for("group")


@link_view(LINK)
def page(request, link):
    return HttpResponse(f"{link.subject} for {link.address}")


urlpatterns = [path("group/<str:token>/", page), *urls.urlpatterns]


@pytest.fixture
def group():
    return Group.objects.create(name="Bakers")


@pytest.fixture
def member(group):
    user = build.user(email="member@example.org")
    user.groups.add(group)
    return user


@pytest.fixture
def url(group, member):
    return f"/group/{LINK.token(group.pk, user=member)}/"


def old_url(value):
    return f"/group/{signing.Signer(salt='old', sep='.').sign(str(value))}/"


def refusal(response):
    return response.status_code, str(response.context["reason"])


def test_a_link_opens_for_its_holder_and_is_not_cached(client, url, group):
    response = client.get(url)

    assert response.text == "Bakers for member@example.org"
    assert "no-store" in response["Cache-Control"]
    assert "example" not in url
    assert client.get(f"/group/{LINK.token(group.pk, address=GUEST)}/").text == f"Bakers for {GUEST}"


def test_a_holder_who_left_is_told_why_offered_sign_in_and_shown_what_they_typed(client, url, member):
    member.groups.clear()

    response = client.post(url, {"note": "We bring two cakes"})

    assert refusal(response) == (403, "You left the group.")
    assert "We bring two cakes" in response.text
    assert f'href="/accounts/login/?next={url}"' in response.text
    assert "Bakers" not in response.text


def test_a_closed_account_holds_no_link(client, url, member):
    member.is_active = False
    member.save()

    assert refusal(client.get(url)) == (403, Refusal.CLOSED.label)


def test_a_link_in_a_former_mailbox_opens_only_after_signing_in(client, url, member):
    member.email = "new@example.org"
    member.save()

    assert refusal(client.get(url)) == (403, Refusal.MOVED.label)
    client.force_login(member)
    assert client.get(url).text == "Bakers for new@example.org"


def test_a_link_does_not_pass_to_whoever_takes_over_the_address(client, url, member, group):
    member.email = "new@example.org"
    member.save()
    member.emailaddress_set.all().delete()
    build.user(email="member@example.org").groups.add(group)

    assert client.get(url).status_code == 403


def test_a_link_expires(client, url):
    with time_machine.travel(timezone.now() + dt.timedelta(days=3, seconds=1)):
        assert refusal(client.get(url)) == (410, Refusal.EXPIRED.label)


def test_a_forged_link_one_of_another_purpose_and_one_to_nothing_are_not_found(client, url, group, member):
    other = link_for("other").token(group.pk, user=member)

    for address in (url.replace("group~", "group~1"), f"/group/{other}/", "/group/~~~~/", "/group/پیوند/"):
        assert refusal(client.get(address)) == (404, Refusal.INVALID.label)
    group.delete()
    assert refusal(client.get(url)) == (404, Refusal.GONE.label)


def test_an_old_link_that_names_nobody_opens_after_signing_in_as_a_holder(client, group, member):
    url = old_url(group.pk)

    assert refusal(client.get(url)) == (403, Refusal.UNNAMED.label)
    client.force_login(build.user())
    assert client.get(url).status_code == 403
    client.force_login(member)
    assert client.get(url).text == "Bakers for member@example.org"


def test_an_old_link_that_names_nobody_opens_after_a_code_in_this_browser_only(client, group):
    url = old_url(group.pk)

    assert confirm_by_code(client, url, GUEST).text == f"Bakers for {GUEST}"
    assert Client().get(url).status_code == 403
    with time_machine.travel(timezone.now() + dt.timedelta(hours=13)):
        assert client.get(url).status_code == 403


def test_a_code_goes_only_to_a_holder_and_the_page_does_not_say_who_is_one(client, group):
    response = ask_for_code(client, old_url(group.pk), "stranger@example.org")

    assert response.context["pending"] == "stranger@example.org"
    assert not Message.objects.exists()
    assert enter_code(client, old_url(group.pk), "000000").status_code == 403


def test_a_code_cannot_be_guessed_and_expires(client, group, settings, stopped_clock):
    url = old_url(group.pk)
    ask_for_code(client, url, GUEST)
    code = code_sent_to(GUEST)

    with time_machine.travel(timezone.now() + dt.timedelta(seconds=settings.CODE_LIFETIME + 1)):
        assert enter_code(client, url, code).status_code == 403
    wrong = f"{(int(code) + 1) % 10**6:06d}"
    assert [enter_code(client, url, wrong).status_code for _try in range(5)] == [403] * 5
    assert enter_code(client, url, code).status_code == 429


def test_an_old_link_that_names_a_user_opens_until_they_change_their_address(client, group, member):
    url = old_url(f"{group.pk}-{member.pk}")

    assert client.get(url).status_code == 200
    note_earlier(member, "former@example.org")
    assert refusal(client.get(url)) == (403, Refusal.MOVED.label)


def test_an_unsubscribe_link_keeps_its_released_form_and_never_expires():
    stop = PlainLink("old")

    assert f"/group/{stop.token(7)}/" == old_url(7)
    with time_machine.travel(timezone.now() + dt.timedelta(days=5000)):
        assert (stop.key(old_url(7).split("/")[2]), stop.key("7.forged")) == ("7", None)
