"""What was stored as it was typed is mended where it is certain; the rest is listed for staff until they correct it."""

from importlib import import_module

import pytest
from django.apps import apps
from django.contrib.auth import get_user_model
from django.core.management import call_command
from django.db.models import Value
from django.urls import reverse

from accounts.hooks.addresses_to_mend import look_again
from members.models import Firm
from post.models import SetAside
from tests.members import build_firms
from tests.support import build
from tests.trainings import build_trainings
from trainings.models import Learner

pytestmark = pytest.mark.django_db
MARK = "\u200f"
migration = import_module("trainings.migrations.0009_addresses_are_mended")


def stored(row, **values):
    """As an earlier release wrote it, past the fields that read it today."""
    values = {name: Value(text) for name, text in values.items()}
    type(row).objects.filter(pk=row.pk).update(**values)
    if hasattr(row, "history"):
        row.history.update(**values)
    return row


def listed():
    return dict(SetAside.objects.filter(job=migration.JOB).values_list("row", "problem"))


def test_what_is_certain_is_mended_with_its_copies():
    firm = stored(
        build_firms.firm(),
        website="Karoon.example،",
        contact_email=f"Info@Karoon.example{MARK}",
        contact_phone="+98 (0)61 4225 1234 داخلی ۱۲",
    )
    seat = stored(build.seat(), email=f"{MARK}sara@karoon.example،")
    user = stored(build.user(email="sara@karoon.example"), email=f"Sara@karoon.example{MARK}")
    user.emailaddress_set.update(email=f"Sara@karoon.example{MARK}")
    learner = stored(build_trainings.learner(mobile="+989161234567"), mobile="9161234567")

    migration.mend(apps, None)

    kept = ("https://karoon.example", "info@karoon.example", "06142251234 ext. 12")
    columns = ("website", "contact_email", "contact_phone")
    assert [*Firm.objects.values_list(*columns)] == [kept]
    assert set(firm.history.values_list(*columns)) == {kept}
    for row in (seat, user, learner):
        row.refresh_from_db()
    assert (seat.email, user.email, learner.mobile) == ("sara@karoon.example", "sara@karoon.example", "+989161234567")
    assert [address.email for address in user.emailaddress_set.all()] == ["sara@karoon.example"]
    assert not SetAside.objects.exists()


def test_addresses_that_would_become_equal_stay_apart_and_are_listed():
    build.user(email="one@karoon.example")
    user = stored(build.user(email="two@karoon.example"), email=f"one@karoon.example{MARK}")
    first, second = (build_trainings.learner(mobile=f"+98916123456{last}") for last in (1, 2))
    stored(first, mobile="9161234567")
    stored(second, mobile="989161234567")

    migration.mend(apps, None)

    assert get_user_model().objects.get(pk=user.pk).email == f"one@karoon.example{MARK}"
    assert set(Learner.objects.values_list("mobile", flat=True)) == {"9161234567", "989161234567"}
    assert listed() == dict.fromkeys(
        [f"accounts.user/{user.pk}", f"trainings.learner/{first.pk}", f"trainings.learner/{second.pk}"], migration.TWIN
    )


def test_staff_find_what_only_they_can_correct_until_it_is_correct(client, staff):
    firm = stored(build_firms.firm(), contact_phone="42251234")
    migration.mend(apps, None)
    call_command("tick")
    client.force_login(staff)
    page = reverse("admin:post_setaside_changelist")

    before = client.get(page).text
    Firm.objects.filter(pk=firm.pk).update(contact_phone="061 4225 1234")
    look_again()

    assert reverse("admin:members_firm_change", args=[firm.pk]) in before
    assert "ایمیل یا شماره تلفن نامعتبر است" in before
    assert listed() == {}
