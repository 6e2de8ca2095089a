"""Each earlier state of a row names what it was linked to."""

import pytest

from tests.support import build

pytestmark = pytest.mark.django_db


def linked(version):
    return [link.institution.key for link in version.partners.order_by("institution")]


def test_each_state_keeps_its_links():
    first, second = build.institution("first"), build.institution("second")
    plan = build.plan()
    plan.partners.set([first])
    plan.partners.add(second)
    plan.title = "دیگر"
    plan.save()
    plan.partners.remove(first)

    versions = plan.history.order_by("history_id")

    assert [version.history_type for version in versions] == ["+", "~", "~", "~", "~"]
    assert [linked(version) for version in versions] == [
        [],
        ["first"],
        ["first", "second"],
        ["first", "second"],
        ["second"],
    ]
