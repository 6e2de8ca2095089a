"""Move a portal from SQLite to PostgreSQL. The SQLite file is never changed, so it remains the way back."""

import getpass
import hashlib
import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import Any

import psycopg
from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.core.management.base import BaseCommand, CommandError, CommandParser
from django.db import connection

from core.command_name import COMMAND
from core.env_file import read_text, values_in, with_values
from core.paths import PROGRAM, settings_path
from core.progress import progress_dots
from core.service_urls import read_database_url
from ops.backups import BackupError
from ops.backups.engine_move import Target, copy_tables
from ops.backups.postgresql import sees_portal, user_tables
from ops.backups.settings_file import write_settings
from ops.management.commands.restore import at_rest
from ops.upgrade import UpgradeError
from ops.upgrade.pending_migrations import missing_migrations, unknown_migrations
from ops.upgrade.processes import begin_anew
from ops.upgrade.runner import alone
from ops.upgrade.steps import checks, run_check

PORTAL_TABLES = {"django_migrations", "accounts_user", "filing_statechange"}


class Command(BaseCommand):
    help = "Copy this portal's SQLite database into an empty PostgreSQL database, verify the copy, and switch to it."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("url", nargs="?", help="postgres://name:password@host/database; asked for if left out")

    def handle(self, *args: Any, url: str | None, **options: Any) -> None:
        if connection.vendor != "sqlite":
            raise CommandError("This portal already uses PostgreSQL.")
        if missing_migrations() or unknown_migrations():
            raise CommandError(f"The database is from another release. Run `{COMMAND} upgrade` first.")
        url = (url or getpass.getpass("URL of the PostgreSQL database (not shown): ")).strip()
        try:
            with alone("move_to_postgresql"), connected(url) as target:
                refuse_if_used(target)
                with self.step("Creating the tables; after that, visitors see the maintenance page"):
                    migrated = run_on(url, "prepare_database")
                if migrated.returncode:
                    raise BackupError(f"The tables could not be created:\n{migrated.stdout[-1000:]}")
                with at_rest():
                    self.copy(target, url)
                    self.switch_to(url)
        except (BackupError, UpgradeError, OSError) as error:
            raise CommandError(f"The portal stays on SQLite, unchanged. {error}") from error
        self.stdout.write(begin_anew())

    @contextmanager
    def step(self, title: str) -> Iterator[None]:
        """One line, which grows by a dot every few seconds."""
        self.stdout.write(title, ending=" ")
        self.stdout.flush()
        try:
            with progress_dots(sys.stdout):
                yield
        finally:
            self.stdout.write("")

    def copy(self, target: Target, url: str) -> None:
        with self.step("Copying and comparing the rows"):
            tables = copy_tables(target)
        digest = hashlib.sha256(repr(sorted(tables.items())).encode()).hexdigest()
        rows = sum(table.rows for table in tables.values())
        self.stdout.write(f"{rows} rows in {len(tables)} tables; counts and hashes match on both sides: {digest[:16]}")
        names = list(checks())
        for number, name in enumerate(names, 1):
            with self.step(f"Check {number} of {len(names)}"):
                done = run_on(url, name)
                fails_on_copy_only = done.returncode and run_check(name)[0]
            if fails_on_copy_only:
                raise BackupError(
                    f"{name} passes on SQLite and fails on the copy. Drop the copy before you try again.\n{done.stdout}"
                )
            self.stdout.write(f"{name}: {'fails on both databases' if done.returncode else 'passes'}")

    def switch_to(self, url: str) -> None:
        path = settings_path()
        text = read_text(path)
        if not path.is_file() or os.environ.get("DATABASE_URL") != values_in(text).get("DATABASE_URL"):
            self.stdout.write("Your settings come from the environment: set DATABASE_URL there BEFORE you restart.")
        if path.is_file():
            write_settings(with_values(text, {"DATABASE_URL": url}), path)
            self.stdout.write(f"DATABASE_URL in {path} now names PostgreSQL.")
        self.stdout.write(f"{connection.settings_dict['NAME']} is unchanged. Delete it after the next backup.")


def read_target(url: str) -> dict[str, Any]:
    if url.startswith(("postgres", "psql", "pgsql")):
        with suppress(ImproperlyConfigured):
            return read_database_url(url)
    raise BackupError("Specify the database as postgres://name:password@host:5432/database.")


@contextmanager
def connected(url: str) -> Iterator[Target]:
    config = read_target(url)
    names = {"dbname": "NAME", "user": "USER", "password": "PASSWORD", "host": "HOST", "port": "PORT"}
    given = {name: config[key] for name, key in names.items() if config.get(key)} | config.get("OPTIONS", {})
    try:
        with psycopg.connect(**{"connect_timeout": 10} | given, autocommit=True) as target:
            target.execute("SET datestyle = ISO")
            yield target
    except psycopg.Error as error:
        raise BackupError(f"PostgreSQL: {error}") from error


def refuse_if_used(target: Target) -> None:
    """The empty tables of an earlier attempt are no obstacle."""
    if target.info.parameter_status("server_encoding") != "UTF8":
        raise BackupError("The PostgreSQL database must have the encoding UTF8.")
    tables = user_tables(target)
    if tables and (
        len({schema for schema, _name in tables}) > 1
        or not {name for _schema, name in tables} >= PORTAL_TABLES
        or not sees_portal(target)
        or target.execute("SELECT FROM accounts_user UNION ALL SELECT FROM filing_statechange LIMIT 1").fetchall()
    ):
        raise BackupError("The PostgreSQL database already contains data. Specify an empty one.")


def run_on(url: str, *command: str) -> subprocess.CompletedProcess[str]:
    """Run a management command against the new database, with the same uploads."""
    environment = os.environ | {"DATABASE_URL": url, "MEDIA_ROOT": str(settings.MEDIA_ROOT)}
    return subprocess.run(  # noqa: S603  (our own program)
        [sys.executable, str(PROGRAM / "manage.py"), *command],
        env=environment | {"DJANGO_SETTINGS_MODULE": "cluster_portal.settings"},
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
    )
