"""The public help page for a firm's representative."""

import re

import pytest
from django.urls import reverse

from core import modules
from council.models import Cluster
from search.indexing import refresh_entries
from tests.members import build_firms
from tests.support.public_pages import open_public

pytestmark = pytest.mark.usefixtures("cluster")
PERSIAN = "/members/help/representatives/"
ENGLISH = f"/en{PERSIAN}"
SECTIONS = ["profile", "colleagues", "courses", "bids", "survey", "dues"]


def switch_off(module):
    Cluster.objects.update(modules={key: key != module for key in modules.registered()})


@pytest.mark.parametrize("url", [PERSIAN, ENGLISH])
@pytest.mark.parametrize(("module", "hidden"), [("", ""), ("market", "bids"), ("surveys", "survey"), ("dues", "dues")])
def test_sections_follow_the_modules(client, url, module, hidden):
    switch_off(module)
    shown = re.findall(r'<h2 id="(\w+)">', client.get(url).text)
    assert shown == [section for section in SECTIONS if section != hidden]


@pytest.mark.parametrize(("url", "setad"), [(PERSIAN, "(ستاد)"), (ENGLISH, "Setad")])
def test_tenders_need_their_module(url, setad):
    assert setad in open_public(url).text
    switch_off("tenders")
    assert setad not in open_public(url).text


@pytest.mark.parametrize(("url", "button"), [(PERSIAN, "ارسال دعوت‌نامه"), (ENGLISH, "Send the invitation")])
def test_invitations_need_messages(request, url, button):
    assert button in open_public(url).text
    request.getfixturevalue("no_messages")
    assert button not in open_public(url).text


def test_invitation_names_the_working_channel(one_channel):
    address = {"email": "email address", "mobile": "mobile number"}[one_channel.on]
    assert f"enter their {address} and choose" in open_public(ENGLISH).text


def test_account_links_to_help(client):
    representative = build_firms.representative()
    client.force_login(representative.user)
    assert PERSIAN in client.get(reverse("accounts:home")).text
    assert PERSIAN in client.get(build_firms.account_url(representative.firm, "account_profile")).text


def test_joining_page_links_to_help(client):
    assert PERSIAN in client.get(reverse("council:joining")).text


def test_firm_named_help_keeps_its_page(client):
    build_firms.firm("Helpful Systems", slug="help")
    assert "Helpful Systems" in client.get("/members/help/").text


def test_search_finds_help(client):
    refresh_entries()
    assert PERSIAN in client.get("/search/", {"q": "راهنما"}).text


def test_help_is_public_and_cheap(client, django_assert_num_queries):
    with django_assert_num_queries(1):
        response = client.get(PERSIAN)
    assert response["Cache-Control"] == client.get("/privacy/")["Cache-Control"]
