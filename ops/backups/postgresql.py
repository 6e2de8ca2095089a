"""PostgreSQL backup and restore with pg_dump and pg_restore; the restored database is swapped in by renaming."""

import os
import re
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

import psycopg
from django.db import connection
from psycopg import sql
from psycopg.conninfo import make_conninfo

from ops.backups import BackupError
from ops.backups.database_copy import Copied, read_copy

PART = "database.dump"
NEW_SETTING_SINCE = 17
FOLDERS = ("usr/lib/postgresql/*/bin", "usr/pgsql-*/bin")  # Debian's, Red Hat's; cron knows neither
# Tables of extensions, such as pg_cron's, are not the user's. Those in "public" count, as in earlier manifests.
TABLES = """
    SELECT nspname, relname FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
    WHERE relkind IN ('r', 'p') AND nspname !~ '^pg_' AND nspname <> 'information_schema'
    AND (nspname = 'public' OR NOT EXISTS (
        SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = pg_class.oid AND deptype = 'e'
    ))
"""
PORTAL_TABLE = "filing_statechange"
# Paused processes keep their connections, so terminate those. Active ones and other users' are left alone.
END_RESTING = (
    "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity"
    " WHERE datname = %s AND pid <> pg_backend_pid() AND state = 'idle' AND usename = current_user"
)
OTHERS = (
    "SELECT DISTINCT concat_ws(' ', usename, nullif(application_name, '')) FROM pg_stat_activity"
    " WHERE datname = %s AND pid <> pg_backend_pid() AND backend_type = 'client backend'"
)


def living_name() -> str:
    return str(connection.settings_dict["NAME"])


@contextmanager
def connected(name: str) -> Iterator[psycopg.Connection[tuple[Any, ...]]]:
    """A dedicated connection, since Django's pool would hold one open."""
    parameters: dict[str, Any] = connection.get_connection_params() | {"dbname": name}
    try:
        opened = psycopg.connect(**parameters, autocommit=True)
    except psycopg.OperationalError as error:
        raise BackupError(f"Cannot connect to PostgreSQL. Check DATABASE_URL: {error}") from error
    with closing(opened):
        try:
            yield opened
        except psycopg.Error as error:
            raise BackupError(f"PostgreSQL refused: {error}") from error


def major(database: psycopg.Connection[Any]) -> int:
    return database.info.server_version // 10000


def user_tables(database: psycopg.Connection[Any]) -> list[tuple[str, str]]:
    """Return (schema, table) for every schema. A database is empty only if there are none."""
    return sorted(database.execute(TABLES))


def row_counts(database: psycopg.Connection[Any]) -> dict[str, int]:
    """Count the rows of every table. Names outside "public" carry their schema."""
    counts = {}
    for schema, table in user_tables(database):
        query = sql.SQL("SELECT count(*) FROM {}").format(sql.Identifier(schema, table))
        counts[table if schema == "public" else f"{schema}.{table}"] = database.execute(query).fetchall()[0][0]
    return counts


def sees_portal(database: psycopg.Connection[Any]) -> bool:
    """Return whether the portal's tables are on this connection's search path."""
    return database.execute("SELECT to_regclass(%s)", [PORTAL_TABLE]).fetchall()[0][0] is not None


def has_data() -> bool:
    if not database_exists():
        return False
    with connected(living_name()) as living:
        return bool(user_tables(living))


def database_exists() -> bool:
    with connected("postgres") as server:
        return bool(server.execute("SELECT FROM pg_database WHERE datname = %s", [living_name()]).fetchall())


def copy(folder: Path) -> Copied:
    """pg_dump and the row counts share this transaction's snapshot."""
    file = folder / PART
    with connected(living_name()) as living, living.transaction():
        living.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY")
        moment = living.execute("SELECT pg_export_snapshot()").fetchall()[0][0]
        version = major(living)
        options = ["--format=custom", "--no-owner", "--no-privileges", f"--snapshot={moment}", f"--file={file}"]
        client = program("pg_dump", version)
        run(client, *options, database=living_name())
        copied = read_copy(file, str(version), living.execute, row_counts(living))
        return copied._replace(client_version=str(version_of(client)))


def program(name: str, at_least: int) -> str:
    return clients(name, at_least)[0]


def clients(name: str, at_least: int) -> list[str]:
    """Those that can work with a server of this major version, oldest first. Raises BackupError if there is none."""
    paths = [str(path / name) for pattern in FOLDERS for path in Path("/").glob(pattern) if (path / name).exists()]
    found = {version_of(path): path for path in [shutil.which(name), *paths] if path}
    fitting = sorted(version for version in found if fits(version, at_least))
    if fitting:
        return [found[version] for version in fitting]
    here = (f"only version {max(found)} is installed") if found else "it is not installed"
    raise BackupError(
        f"{name} for PostgreSQL {at_least} is required, but {here}: sudo apt install postgresql-client-{at_least}"
    )


def fits(client: int, server: int) -> bool:
    """From 17 on, clients send a setting (transaction_timeout) that older servers refuse, so no restore succeeds."""
    return client >= server and (client < NEW_SETTING_SINCE or server >= NEW_SETTING_SINCE)


def reader_of(dump: Path, server: int) -> str:
    """A pg_restore that can read this dump and load it into the server. Raises BackupError if there is none."""
    for path in clients("pg_restore", server):
        listed = subprocess.run([path, "--list", dump], capture_output=True, text=True, check=False)  # noqa: S603
        if listed.returncode == 0:
            return path
    raise BackupError(
        f"No pg_restore here can load this backup into PostgreSQL {server}: {listed.stderr.strip()} If a newer pg_dump "
        "made it, restore it into a server of that version, with that version's client."
    )


def require_restorable(dump: Path, engine_version: str) -> None:
    with connected("postgres") as server:
        if int(engine_version) > major(server):
            raise BackupError(f"The backup is from PostgreSQL {engine_version}, but this server runs {major(server)}.")
        reader_of(dump, major(server))


def version_of(path: str) -> int:
    said = subprocess.run([path, "--version"], capture_output=True, text=True, check=False).stdout  # noqa: S603
    number = re.search(r"\d+", said)
    return int(number[0]) if number else 0


def run(path: str, *options: str, database: str) -> None:
    """The password goes by the environment, where other users cannot read it."""
    known = connection.get_connection_params() | {"dbname": database}
    password = {"PGPASSWORD": known.pop("password")} if known.get("password") else {}
    words = {
        name: str(value)
        for name, value in known.items()
        if isinstance(value, str | int) and name != "prepare_threshold"
    }
    command = [path, *options, f"--dbname={make_conninfo(**words)}"]
    ended = subprocess.run(command, env=os.environ | password, capture_output=True, text=True, check=False)  # noqa: S603
    if ended.returncode:
        raise BackupError(f"{Path(path).name} failed: {ended.stderr.strip()[-600:]}")


class Loaded:
    """A staging database called ``name``."""

    def __init__(self, name: str) -> None:
        self.name = name

    def rows(self) -> dict[str, int]:
        with connected(self.name) as made:
            return row_counts(made)

    @contextmanager
    def alone(self) -> Iterator[None]:
        """Fail before the slow steps too: a database cannot be renamed while it has connections."""
        with connected("postgres") as server:
            refuse_while_used(server)
        yield

    def take_place(self) -> None:
        """Both names change in one transaction."""
        old = former_name()
        with connected("postgres") as server:
            refuse_while_used(server)
            with server.transaction():
                if database_exists():
                    rename(server, living_name(), old)
                rename(server, self.name, living_name())
            drop(server, old)


def name_beside(ending: str) -> str:
    """Leave space for the suffix: PostgreSQL truncates names at 63 bytes, which could yield the live name."""
    return living_name().encode()[:50].decode(errors="ignore") + ending


def former_name() -> str:
    return name_beside("_former")


def rename(server: psycopg.Connection[Any], old: str, new: str) -> None:
    server.execute(sql.SQL("ALTER DATABASE {} RENAME TO {}").format(sql.Identifier(old), sql.Identifier(new)))


def drop(server: psycopg.Connection[Any], name: str) -> None:
    server.execute(sql.SQL("DROP DATABASE IF EXISTS {} WITH (FORCE)").format(sql.Identifier(name)))


def refuse_while_used(server: psycopg.Connection[Any]) -> None:
    server.execute(END_RESTING, [living_name()])
    others = [name for (name,) in server.execute(OTHERS, [living_name()])]
    if others:
        raise BackupError(f"The database is in use: {', '.join(others)}. Close those connections and restore again.")


@contextmanager
def loaded(copied: Path, _folder: Path, _engine_version: str) -> Iterator[Loaded]:
    name = name_beside("_restoring")
    with connected("postgres") as server:
        drop(server, name)
        drop(server, former_name())
        create(server, name)
        try:
            run(reader_of(copied, major(server)), "--exit-on-error", "--no-owner", str(copied), database=name)
            ensure_search_path(name)
            yield Loaded(name)
        finally:
            drop(server, name)


def ensure_search_path(name: str) -> None:
    """Make the restored tables visible, or migrating would create an empty portal beside them.

    A dump does not restore the database's search path, and another user has another default schema.
    """
    with connected(name) as database:
        if sees_portal(database):
            return
        schemas = [schema for schema, table in user_tables(database) if table == PORTAL_TABLE]
        if len(schemas) == 1:
            statement = sql.SQL("ALTER DATABASE {} SET search_path TO {}, public")
            database.execute(statement.format(sql.Identifier(name), sql.Identifier(*schemas)))
    with connected(name) as database:
        if not sees_portal(database):
            raise BackupError(
                f"The backup's tables are in the schema {' or '.join(schemas)}. Add it to the search_path of the "
                "database user or of DATABASE_URL, and restore again."
            )


def create(server: psycopg.Connection[Any], name: str) -> None:
    """Create a database with the live one's locale, or else C.UTF-8, which supports Persian."""
    asked = "SELECT datcollate, datctype FROM pg_database WHERE datname = %s"
    collate, ctype = next(iter(server.execute(asked, [living_name()])), ("C.UTF-8", "C.UTF-8"))
    statement = sql.SQL("CREATE DATABASE {} TEMPLATE template0 ENCODING 'UTF8' LC_COLLATE {} LC_CTYPE {}")
    try:
        server.execute(statement.format(sql.Identifier(name), sql.Literal(collate), sql.Literal(ctype)))
    except psycopg.errors.InsufficientPrivilege as error:
        user = connection.settings_dict["USER"]
        raise BackupError(
            "A restore loads into a new database, which this user may not make. Allow it, and restore again: "
            f"sudo -u postgres psql --command='ALTER ROLE \"{user}\" CREATEDB'"
        ) from error
