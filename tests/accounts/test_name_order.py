"""Users are sorted by the Persian alphabet."""

from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.db import connection
from django.urls import reverse

from accounts.models import User
from accounts.services import describe_oneself
from tests.support import build

pytestmark = pytest.mark.engines
NAMES = ["پروین", "تارا", "کاوه", "مینا"]


@pytest.fixture
def users(db):
    return [build.user(name=name, is_staff=True, is_superuser=True) for name in reversed(NAMES)]


@pytest.mark.parametrize("query", [{}, {"o": "1"}])
def test_admin_list_is_in_order(client, users, query):
    client.force_login(users[0])
    page = client.get(reverse("admin:accounts_user_changelist"), query)
    assert [user.full_name for user in page.context["cl"].result_list] == NAMES


def test_renamed_user_moves(users):
    describe_oneself(user=users[0], full_name="بهار", language="fa")
    assert User.objects.first() == users[0]


def test_migration_sorts_existing_users(users):
    User.objects.update(sort_text="")
    migration = import_module("accounts.migrations.0014_persian_name_order")
    migration.fill_sort_keys(apps, SimpleNamespace(connection=connection))
    assert [user.full_name for user in User.objects.all()] == NAMES
