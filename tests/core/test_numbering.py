"""A row gets the next number, or the insert fails: the caller never goes on with an unsaved row."""

import pytest
from django.contrib.auth.models import Group
from django.db import IntegrityError

from core.db.numbering import insert_with_next_number, insert_with_unique
from market.models import Need
from tests.market import build_needs

pytestmark = [pytest.mark.django_db, pytest.mark.engines]


def test_the_next_number_follows_the_highest():
    need = build_needs.need()
    highest, need.pk = need.number, None

    insert_with_next_number(need)

    assert sorted(Need.objects.values_list("number", flat=True)) == [highest, highest + 1]


def test_a_value_that_was_taken_meanwhile_is_replaced():
    Group.objects.create(name="taken")
    names, group = iter(["taken", "taken", "free"]), Group()

    insert_with_unique(group, "name", lambda: next(names))

    assert Group.objects.get(pk=group.pk).name == "free"


def test_the_third_conflict_is_raised_and_the_transaction_stays_usable():
    Group.objects.create(name="taken")
    names = iter(["taken", "taken", "taken", "free"])

    with pytest.raises(IntegrityError):
        insert_with_unique(Group(), "name", lambda: next(names))

    assert not Group.objects.filter(name="free").exists()
