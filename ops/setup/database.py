"""Setup: test the database connection, its version and encoding, and the permission to create tables."""

import sqlite3
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.parse import quote

import psycopg
from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.db.backends.postgresql.base import DatabaseWrapper as Postgres
from django.db.backends.sqlite3.base import DatabaseWrapper as Sqlite
from django.utils.translation import gettext as _

from core.service_urls import read_database_url
from core.system import remove_file
from ops.setup import Problem
from persian.digits import localised

ANSWER_WITHIN = 5  # seconds
TRIAL = "CREATE TABLE portal_setup_trial (id integer)"
COUNT_ADMINISTRATORS = """
    SELECT count(*) FROM accounts_user WHERE is_active AND (is_superuser OR (NOT is_sample AND id IN (
        SELECT user_id FROM accounts_user_groups JOIN auth_group ON auth_group.id = group_id
        WHERE auth_group.name = 'administrator'
    )))
"""


@dataclass(frozen=True)
class Found:
    """The database's version and any existing portal data."""

    version: str
    administrators: int = 0
    cluster: str = ""
    sample_accounts: int = 0
    has_accounts: bool = False

    @property
    def has_data(self) -> bool:
        return bool(self.administrators or self.cluster or self.has_accounts)


def postgres_url(*, host: str, port: str, name: str, user: str, password: str) -> str:
    who = quote(user, safe="") + (f":{quote(password, safe='')}" if password else "")
    if host.startswith("/"):
        return f"postgres://{who}@/{quote(name, safe='')}?host={quote(host)}" + (f"&port={port}" if port else "")
    return f"postgres://{who}@{host}:{port}/{quote(name, safe='')}"


def try_database(url: str) -> Found:
    """Test the database; an empty URL means the default SQLite file. Raises Problem."""
    if url and not url.startswith("sqlite"):
        return try_postgres(url)
    return try_sqlite(Path(read_database_url(url)["NAME"] if url else settings.DATABASES["default"]["NAME"]))


def try_sqlite(path: Path) -> Found:
    if sqlite3.sqlite_version_info < (Sqlite.features_class.minimum_database_version or ()):
        raise Problem(_("This version of SQLite is too old: %(version)s.") % {"version": sqlite3.sqlite_version})
    was_there = path.exists()
    try:
        with closing(sqlite3.connect(path, timeout=ANSWER_WITHIN, isolation_level=None)) as connection:
            connection.execute("BEGIN IMMEDIATE")
            connection.execute(TRIAL)
            connection.execute("ROLLBACK")
            found = what_is_there(lambda query: connection.execute(query).fetchone())
    except sqlite3.Error as error:
        words = _("Cannot write to %(file)s: %(error)s")
        raise Problem(words % {"file": path, "error": error}) from None
    if not was_there:
        remove_file(path)
    return Found(f"SQLite {sqlite3.sqlite_version}", *found)


def try_postgres(url: str) -> Found:
    try:
        config = read_database_url(url)
    except ImproperlyConfigured:
        words = _("Enter the database’s address in this form: %(example)s")
        raise Problem(words % {"example": "postgres://name:password@host:5432/database"}) from None
    names = {"NAME": "dbname", "USER": "user", "PASSWORD": "password", "HOST": "host", "PORT": "port"}
    options = {ours: config[theirs] for theirs, ours in names.items() if config.get(theirs)}
    options |= {"connect_timeout": ANSWER_WITHIN} | config.get("OPTIONS", {})
    try:
        connection = psycopg.connect(**options)
    except psycopg.Error as error:
        raise Problem(why_not_connected(str(error), config)) from None
    with closing(connection):
        return tried(connection, config)


def tried(connection: psycopg.Connection[Any], config: dict[str, Any]) -> Found:
    least = (Postgres.features_class.minimum_database_version or (0,))[0]
    version = connection.info.server_version // 10_000
    if version < least:
        words = _("PostgreSQL %(version)s is too old: the portal needs %(least)s or later.")
        raise Problem(words % {"version": localised(version), "least": localised(least)})
    encoding = connection.execute("SHOW server_encoding").fetchone()
    if encoding != ("UTF8",):
        words = _("The database “%(name)s” does not use UTF8. Recreate it: %(command)s")
        raise Problem(words % {"name": config["NAME"], "command": creation(config)})
    try:
        connection.execute(TRIAL)
    except psycopg.Error:
        words = _("This user is not allowed to create tables there. As the server’s administrator, run: %(command)s")
        command = f'ALTER DATABASE "{config["NAME"]}" OWNER TO "{connection.info.user}"'
        raise Problem(words % {"command": f"psql --command='{command}'"}) from None
    finally:
        connection.rollback()
    return Found(f"PostgreSQL {version}", *what_is_there(lambda query: connection.execute(query).fetchone()))


def creation(config: dict[str, Any]) -> str:
    """The ``createdb`` command, with explicit encoding: without a locale, Debian defaults to SQL_ASCII."""
    owner = f"--owner={config['USER']} " if config.get("USER") else ""
    return f"createdb {owner}--template=template0 --encoding=UTF8 --locale=C.UTF-8 {config['NAME']}"


def what_is_there(ask: Callable[[str], Any]) -> tuple[int, str, int, bool]:
    """The fields of ``Found`` after the version, for a portal whose tables are there already."""
    try:
        administrators = ask(COUNT_ADMINISTRATORS)[0]
        cluster = ask("SELECT name FROM council_cluster")
        samples = ask("SELECT count(*) FROM accounts_user WHERE is_sample AND is_active")[0]
        account = ask("SELECT 1 FROM accounts_user LIMIT 1")
    except sqlite3.Error, psycopg.Error:
        return 0, "", 0, False
    return administrators, cluster[0] if cluster else "", samples, account is not None


def why_not_connected(said: str, config: dict[str, Any]) -> str:
    """libpq gives no codes here, only words; those of another language are shown as they are."""
    reasons = {
        "password authentication failed": _("The server rejected this username or password."),
        "no password supplied": _("The server requires a password."),
        "Peer authentication failed": _(
            "Over its socket, the server only accepts the system user with the same name. Enter localhost as the "
            "server name."
        ),
        "no pg_hba.conf entry": _(
            "The server does not allow connections from this machine. Add a line for it to pg_hba.conf."
        ),
        "Connection refused": _("No response. Is PostgreSQL running, and is the port correct?"),
        "No such file or directory": _("There is no socket in this folder. Is PostgreSQL running?"),
        "timeout": _("The connection timed out. The server name may be wrong, or a firewall may be blocking it."),
        "could not translate host name": _("No server was found with this name."),
        "failed to resolve host": _("No server was found with this name."),
    }
    if "database" in said and "does not exist" in said:
        words = _("There is no database “%(name)s”. As the server’s administrator, run: %(command)s")
        return words % {"name": config["NAME"], "command": creation(config)}
    if "role" in said and "does not exist" in said:
        words = _("The server has no user “%(name)s”. As the server’s administrator, run: %(command)s")
        return words % {"name": config["USER"], "command": f"createuser --pwprompt {config['USER']}"}
    reason = next((words for sign, words in reasons.items() if sign in said), _("PostgreSQL cannot be used."))
    return f"{reason} ({' '.join(said.split())})"
