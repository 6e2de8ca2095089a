"""Pages offer nothing that this portal, or this user, cannot do."""

import pytest
from django.template.loader import render_to_string

from market.hooks.cases.queues import waiting_items
from members.views.registration.forms import WhatForm
from tests.market import build_cases
from tests.trainings import build_trainings

pytestmark = pytest.mark.django_db


def test_home_without_messages(client, cluster, no_messages):
    build_trainings.course()
    page = client.get("/en/").text
    assert "ask the secretariat to enrol you" in page
    assert "You do not need an account" not in page
    assert "hear about requests" not in page


def test_no_search_among_no_capabilities():
    context = {"field": WhatForm()["capabilities"], "groups": [], "query": ""}
    assert not render_to_string("members/register_branches.html", context).strip()


def test_own_purchase_is_a_colleagues_task(staff, facilitator):
    build_cases.case(by=staff)
    assert waiting_items(staff)[0].count == 0
    assert waiting_items(facilitator)[0].count == 1


def test_empty_directory_has_no_search(client):
    assert 'id="find"' not in client.get("/en/members/").text
    assert 'id="find"' in client.get("/en/members/?q=looms").text


def test_about_without_messages(client, cluster, no_messages):
    assert "submit" not in client.get("/en/about/").text.partition("How to take part")[2].partition("</main>")[0]
