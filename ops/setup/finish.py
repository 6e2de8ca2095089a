"""Setup's second half, run with the new settings: migrate, create the administrator and load the cluster."""

import json
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management import call_command
from django.core.management.base import CommandError
from django.db import transaction
from django.utils.translation import get_language, override
from django.utils.translation import gettext as _

from accounts.domain.verified_addresses import proved_addresses
from accounts.models import User, canonical
from accounts.services.proof import take_over
from core.paths import PROGRAM
from core.progress import progress_dots
from ops.setup.bootstrap import FINISH, environment_of
from ops.upgrade import UpgradeError
from ops.upgrade.runner import upgrade

MANAGE = PROGRAM / "manage.py"


def finish_elsewhere(file: Path, written: set[str], *, administrator: dict[str, str] | None, cluster: str) -> bool:
    """Finish in a subprocess and return whether it succeeded. Input goes by stdin, to stay out of ``ps``."""
    told = json.dumps({"administrator": administrator, "cluster": cluster, "language": get_language()})
    command = [sys.executable, str(MANAGE), "setup", FINISH]
    sys.stdout.flush()
    done = subprocess.run(command, input=told, env=environment_of(file, written), text=True, check=False)  # noqa: S603
    return done.returncode == 0


def finish(told: dict[str, Any], say: Callable[[str], Any]) -> None:
    """Idempotent. Raises CommandError."""
    say(_("Preparing the database."))
    try:
        # What it stores must not depend on the operator's language.
        with override(settings.LANGUAGE_CODE), progress():
            upgrade(lambda _line: None)
    except UpgradeError as error:
        raise CommandError(str(error)) from error
    if told["administrator"]:
        make_administrator(**told["administrator"])
        say(f"  ✓ {_('The administrator can sign in.')}")
    if told["cluster"]:
        call_command("load_cluster", told["cluster"], verbosity=0)
        say(f"  ✓ {_('The cluster has been loaded.')}")


@contextmanager
def progress() -> Iterator[None]:
    """A line of dots on a terminal; nothing in a log."""
    if not sys.stdout.isatty():
        yield
        return
    try:
        with progress_dots(sys.stdout):
            yield
    finally:
        sys.stdout.write("\n")


@transaction.atomic
def make_administrator(*, name: str, address: str, password: str) -> None:
    """Create the administrator, or promote the existing user with this address. ``password`` is hashed."""
    user = User.objects.find(address)
    if user is None:
        user = User.objects.create_superuser(**canonical(address), full_name=name)
        user.password = password
    elif not (proved_addresses(user) or user.formerly_verified.exists()):
        # Never activated, and no other administrator is there to send an invitation.
        (contact,) = canonical(address).values()
        take_over(user, contact, by_link=True)
        user.password = password
    if not user.is_active:
        user.set_active(is_active=True)
    user.is_staff = user.is_superuser = True
    user.save()
