"""Replaces Django's ``changepassword``, which finds a user only by the exact email address."""

from getpass import getpass, getuser
from typing import Any

from django.contrib.auth.forms import SetPasswordForm
from django.contrib.auth.management.commands import changepassword
from django.core.management.base import CommandError

from accounts.models import User

TRIES = 3


class Command(changepassword.Command):
    help = "Change the password of the user with this email address or mobile number."

    def handle(self, *args: Any, username: str | None, database: str, **options: Any) -> str:
        address = username or getuser()
        user = User.objects.db_manager(database).find(address)
        if user is None:
            raise CommandError(f"user '{address}' does not exist")
        self.stdout.write(f"Changing password for user '{user}'")
        for _try in range(TRIES):
            typed = {"new_password1": read_password("Password: "), "new_password2": read_password("Password (again): ")}
            form = SetPasswordForm(user, typed)
            if form.is_valid():
                form.save()
                return f"Password changed successfully for user '{user}'"
            self.stderr.write("\n".join(str(text) for texts in form.errors.values() for text in texts))
        raise CommandError(f"Aborting password change for user '{user}' after {TRIES} attempts")


def read_password(prompt: str) -> str:
    password = getpass(prompt)
    if not password:
        raise CommandError("aborted")
    return password
