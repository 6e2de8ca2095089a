"""The desk keeps to the content security policy and shows our look; most of its pages: ``tests/test_access.py``."""

import pytest
from django.contrib import admin
from django.test import RequestFactory
from django.urls import reverse

from tests.support import build
from tests.support.crawling import Visitor
from tests.support.page_faults import REFUSED, faults_of
from tests.test_access import read_table


@pytest.fixture
def superuser(db):
    return build.user(is_staff=True, is_superuser=True, email="root@cast.example")


@pytest.fixture
def desk(client, superuser):
    client.force_login(superuser)
    return client


def test_a_form_that_only_the_superuser_opens_has_nothing_inline_and_adds_once(desk, superuser, monkeypatch):
    """The table of access names the others, and there each role's pages are looked at."""
    request = RequestFactory().get("/")
    request.user = superuser
    opened = {name for name, (gets, _posts) in read_table().items() if "o" in gets}
    adding = {f"admin:{one.opts.app_label}_{one.opts.model_name}_add": one for one in admin.site._registry.values()}
    names = [name for name, one in adding.items() if name not in opened and one.has_add_permission(request)]
    visitor = Visitor(desk, superuser, monkeypatch)

    faults = {name: faults_of(name, visitor.ask("get", reverse(name))) for name in names}

    assert faults == {"admin:council_cluster_add": [], "admin:editions_closingreport_add": []}


def test_a_user_form_and_its_history_have_nothing_inline(desk, superuser):
    for act in ("change", "history", "delete"):
        assert REFUSED.findall(desk.get(reverse(f"admin:accounts_user_{act}", args=[superuser.pk])).text) == []
