"""A backup is made only by a pg_dump whose work can be restored, and ``restore --check`` proves that it can."""

import shutil
from io import StringIO

import pytest
from django.core.management import CommandError, call_command
from django.db import connection

from ops.backups import BackupError, postgresql
from ops.backups.create import make_backup
from ops.backups.restore import read_backup


@pytest.fixture
def only_client(tmp_path, monkeypatch):
    """Make a script that reports this version and refuses everything else the only client on the machine."""

    def install(name, version):
        script = tmp_path / name
        script.write_text(
            f'#!/bin/sh\n[ "$1" = --version ] && echo "{name} {version}.1" && exit\necho no >&2; exit 1\n'
        )
        script.chmod(0o755)
        monkeypatch.setattr(postgresql, "FOLDERS", [])
        monkeypatch.setattr(shutil, "which", lambda _name: str(script))
        return str(script)

    return install


@pytest.mark.parametrize(("client", "server"), [(15, 15), (16, 15), (17, 17), (18, 17)])
def test_a_client_that_fits_is_used(only_client, client, server):
    script = only_client("pg_dump", client)

    assert postgresql.program("pg_dump", server) == script


@pytest.mark.parametrize(("client", "server"), [(14, 15), (17, 16), (18, 15)])
def test_a_client_whose_dump_could_not_be_restored_is_refused(only_client, client, server):
    only_client("pg_dump", client)

    with pytest.raises(BackupError, match=f"install postgresql-client-{server}"):
        postgresql.program("pg_dump", server)


@pytest.mark.postgresql
@pytest.mark.django_db(transaction=True)
def test_the_check_fails_for_a_dump_that_no_client_here_can_read(only_client, settings, tmp_path):
    settings.BACKUP_ROOT, server = tmp_path / "backups", connection.pg_version // 10000
    place = make_backup().backup.place
    assert postgresql.fits(int(read_backup(place, "")["client_version"]), server)
    only_client("pg_restore", server)

    with pytest.raises(CommandError, match="No pg_restore here can load this backup"):
        call_command("restore", str(place), check=True, stdout=StringIO())
