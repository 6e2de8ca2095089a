"""A portal of the last release moves from SQLite to PostgreSQL and to a new host name, by the operator's commands."""

import os
import shlex
import shutil
import subprocess
import sys

import pytest
from django.conf import settings
from django.db import connection

from core.env_file import values_in, with_values
from ops.backups import postgresql
from tests.releases import stored
from tests.support import clock, package
from tests.support.live import database_url, free_port

pytestmark = [pytest.mark.postgresql, pytest.mark.long, pytest.mark.django_db, pytest.mark.release]
CHECKS = ["check_certificates", "check_files", "check_minutes", "verify_editions"]
SERVER_DATABASE = "postgres://portal@/portal?host=/var/run/postgresql"
USE_IN_OFFICE = """
from allauth.mfa.totp.internal.auth import TOTP
from django.core.files.uploadedfile import SimpleUploadedFile
from filing.uploads import store_file
TOTP.activate(User.objects.get(), "APPSECRET")
store_file(SimpleUploadedFile("paper.pdf", b"%PDF-1.4 paper %%EOF"), by=User.objects.get())
"""
READ_ON_SERVER = """
from allauth.mfa.utils import decrypt
from django.core.files.storage import default_storage
from django.db import connection
from django.test import Client
print(connection.vendor)
print(User.objects.get().check_password("three blue rivers"))
print(decrypt(Authenticator.objects.get().data["secret"]))
print(default_storage.open(StoredFile.objects.get().path).read().decode())
print("Carpets" in Client().get("/", secure=True, headers={"host": "portal.example"}).text)
"""


@pytest.fixture
def empty_database():
    name = f"{connection.settings_dict['NAME']}_moved"
    with postgresql.connected("postgres") as server:
        postgresql.create(server, name)
        yield name
        postgresql.drop(server, name)


def manage(folder, *words):
    environment = {"PATH": os.environ["PATH"], "PORTAL_FOLDER": str(folder), clock.OFFSET: os.environ[clock.OFFSET]}
    environment["DJANGO_SETTINGS_MODULE"] = "tests.live_settings"
    command = [sys.executable, settings.BASE_DIR / "manage.py", *words]
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
    return done.returncode, done.stdout + done.stderr


def test_a_database_that_was_not_upgraded_is_refused(tmp_path, empty_database):
    stored.restore_sqlite(stored.RELEASES / "2b71e74e", "used", tmp_path).rename(tmp_path / "db.sqlite3")
    (tmp_path / ".env").write_text("DEBUG=1\n")
    url = database_url().replace(connection.settings_dict["NAME"], empty_database)

    assert "upgrade` first" in manage(tmp_path, "move_to_postgresql", url)[1]


def test_a_stored_release_moves_and_passes_every_check(tmp_path, empty_database):
    release = stored.RELEASES / "a54099ce"
    stored.restore_sqlite(release, "used", tmp_path).rename(tmp_path / "db.sqlite3")
    stored.unpack(release / "used-media.tar.gz", tmp_path)
    (tmp_path / ".env").write_text("DEBUG=1\nSITE_URL=https://new-name.example\n")
    url = database_url().replace(connection.settings_dict["NAME"], empty_database)
    status, output = manage(tmp_path, "upgrade", "--stopped")
    assert status == 0, output

    status, output = manage(tmp_path, "move_to_postgresql", url)

    assert status == 0, output
    assert [line.partition(":")[0] for line in output.splitlines() if line.endswith(": passes")] == CHECKS
    assert output.index("Creating the") < output.index("Copying and") < output.index(f"Check 1 of {len(CHECKS)}")
    assert values_in((tmp_path / ".env").read_text())["DATABASE_URL"] == url
    with postgresql.connected(empty_database) as moved:
        (firms,) = moved.execute("SELECT count(*) FROM members_firm").fetchone()
        next_key, last_key = moved.execute(
            "SELECT nextval(pg_get_serial_sequence('members_firm', 'id')), max(id) FROM members_firm"
        ).fetchone()
        disabled = moved.execute("SELECT tgname FROM pg_trigger WHERE tgenabled = 'D'").fetchall()
    assert (firms > 50, next_key > last_key, disabled) == (True, True, [])

    (tmp_path / ".env").write_text("DEBUG=1\n")
    assert "already contains data" in manage(tmp_path, "move_to_postgresql", url)[1]


def run(*command, folder, **environment):
    done = package.call(*command, folder=folder, PORTAL_FOLDER=str(folder), **environment)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def office_backup(program, folder):
    """Set up a package on localhost and SQLite, use it, and return its backup."""
    answers = (
        "--no-input --site=localhost --database=sqlite --mail=none --admin-name=Owner --admin=owner@example.org "
        "--cluster=empty --cluster-name=Carpets --cluster-province=Yazd"
    )
    run(program, "setup", *answers.split(), folder=folder, ADMIN_PASSWORD="three blue rivers")
    run(program, "shell", "-c", USE_IN_OFFICE, folder=folder)
    run(program, "backup", folder=folder)
    return max(folder.glob("backups/portal-*"))


def first_settings(path):
    """Answer the questions of ``deploy/setup.sh``, and return the settings that it writes."""
    answers = f"portal.example\n127.0.0.1:{free_port()}\n\nportal@example.org\n"
    command = [sys.executable, settings.BASE_DIR / "deploy" / "first_settings.py", path]
    subprocess.run(command, input=answers, text=True, capture_output=True, check=True)
    return values_in(path.read_text())


def documented_commands():
    """Return the portal's commands in the manual's section. Of ``setup.sh``, only ``upgrade`` needs no root."""
    page = (settings.BASE_DIR / "docs" / "operations" / "installation.md").read_text(encoding="utf-8")
    script = page.partition("## From an office computer to a server")[2].split("```")[1]
    lines = script.replace("/srv/portal/deploy/setup.sh", "cluster-portal upgrade").splitlines()
    return [shlex.split(line, comments=True)[1:] for line in lines if line.startswith("cluster-portal ")]


def test_office_package_moves_to_a_server(tmp_path_factory, empty_database):
    wheels, home, office, server = map(tmp_path_factory.mktemp, ("wheels", "installed", "office", "server"))
    program = package.install(package.build(settings.BASE_DIR, "wheel", wheels), home)
    checkout = program.with_name("python"), settings.BASE_DIR / "manage.py"
    url = database_url().replace(connection.settings_dict["NAME"], empty_database)
    values = first_settings(server / ".env")
    assert values.pop("DATABASE_URL") == SERVER_DATABASE
    run(*checkout, "upgrade", folder=server, DATABASE_URL=url)

    shutil.copy(office_backup(program, office), server / "office.tar")
    values["SECRET_KEY"] = values_in((office / ".env").read_text())["SECRET_KEY"]
    (server / ".env").write_text(with_values("", values))
    for words in documented_commands():
        run(*checkout, *(url if word == SERVER_DATABASE else word for word in words), folder=server)

    assert values_in((server / ".env").read_text()) == values | {"DATABASE_URL": url}
    found = run(*checkout, "shell", "-v0", "-c", READ_ON_SERVER, folder=server)
    assert found.splitlines() == ["postgresql", "True", "APPSECRET", "%PDF-1.4 paper %%EOF", "True"]
