"""``changepassword`` finds a user by either address."""

from io import StringIO

import pytest
from django.core.management import CommandError, call_command

from accounts.models import User
from ops.management.commands import changepassword

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
OLD = "one old password"
NEW = "three blue rivers"


@pytest.fixture
def clerk():
    return User.objects.create_superuser(mobile="09161234567", password=OLD, full_name="Clerk")


@pytest.fixture
def change(monkeypatch):
    def run(address, *typed):
        answers = iter(typed)
        monkeypatch.setattr(changepassword, "getpass", lambda _prompt: next(answers))
        output = StringIO()
        call_command("changepassword", address, stdout=output, stderr=output)
        return output.getvalue()

    return run


@pytest.mark.parametrize("number", ["09161234567", "+989161234567", "۰۹۱۶ ۱۲۳ ۴۵۶۷", "0098 916-123-4567", "9161234567"])
def test_any_spelling_of_the_number(clerk, change, number):
    change(number, NEW, NEW)

    assert User.objects.get().check_password(NEW)


def test_email_in_any_case(change):
    User.objects.create_superuser(email="clerk@example.org", full_name="Clerk")

    change("Clerk@Example.org", NEW, NEW)

    assert User.objects.get().check_password(NEW)


@pytest.mark.parametrize("address", ["09160000000", "nobody@example.org", "root"])
def test_unknown_address_is_named(clerk, change, address):
    with pytest.raises(CommandError, match=f"user '{address}' does not exist"):
        change(address, NEW, NEW)


def test_typing_mistake_is_asked_again(clerk, change):
    output = change("09161234567", NEW, "three blue livers", NEW, NEW)

    assert "didn’t match" in output
    assert User.objects.get().check_password(NEW)


@pytest.mark.parametrize("typed", [["12345678"] * 6, [""]])
def test_weak_or_empty_password_changes_nothing(clerk, change, typed):
    with pytest.raises(CommandError, match=r"[Aa]bort"):
        change("09161234567", *typed)

    assert User.objects.get().check_password(OLD)
