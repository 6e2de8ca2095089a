"""What `write_server_files` makes of the portal's own settings; `make deploy-check` starts it all for real."""

import io
import os
import re
import subprocess
from pathlib import Path

import pytest
from django.core.management import CommandError, call_command, get_commands

from ops.server_config import server_files

ROOT = Path(__file__).resolve().parents[2]


@pytest.fixture
def production(settings, plain_checkout, tmp_path_factory):
    settings.SITE_URL, settings.ALLOWED_HOSTS = "https://portal.example", ["portal.example", "old.example", "127.0.0.1"]
    settings.BEHIND_PROXY, settings.TRUSTED_PROXIES = True, 1
    settings.MEDIA_ROOT = settings.BACKUP_ROOT = tmp_path_factory.mktemp("data")
    return settings


def written(**options):
    """(the text of nginx, the other texts by the names of their files)"""
    texts = {path.name: text for path, text in server_files(Path("/"), user="portal", **options).items()}
    return texts.pop("cluster-portal.conf"), texts


def directives(text, name):
    return re.findall(rf"^ *{name} (.+);", text, re.MULTILINE)


def test_names_ports_and_folders_are_those_of_the_portal(production, monkeypatch):
    monkeypatch.setenv("BIND", "127.0.0.1:8123")
    nginx, units = written(listen=("192.0.2.7",))

    assert set(directives(nginx, "server_name")) == {'""', "portal.example old.example"}
    assert set(directives(nginx, "listen")) == {"192.0.2.7:443 ssl http2", "192.0.2.7:80"}
    assert set(directives(nginx, "proxy_pass")) == {"http://127.0.0.1:8123", "http://portal_nobody"}
    assert directives(nginx, "alias") == [f"{production.STATIC_ROOT}/"]
    assert "Environment=BIND=127.0.0.1:8123" in units["cluster-portal-web.service"]
    for name in ("web", "worker", "backup", "watch"):
        lines = units[f"cluster-portal-{name}.service"].splitlines()
        assert {"User=portal", f"WorkingDirectory={production.BASE_DIR}"} <= set(lines)
        assert f"ReadWritePaths=-{production.MEDIA_ROOT} -{production.BACKUP_ROOT}" in "\n".join(lines)


def test_what_the_manual_wants_compared_each_night_follows_the_backup(production):
    commands = re.findall(
        r"^ExecStart=.*manage\.py (\w+)$", written()[1]["cluster-portal-backup.service"], re.MULTILINE
    )

    assert commands == ["nightly"]


def test_the_greatest_upload_is_told_once(production):
    production.UPLOAD_MAX_BYTES = 3_000_000

    (limit,) = directives(written()[0], "client_max_body_size")

    assert int(limit) == 10 * 3_000_000 + 1024 * 1024  # the registration takes ten papers in one form


def test_only_proxies_that_are_trusted_may_say_where_a_visitor_comes_from(production):
    assert "X-Forwarded-For $remote_addr" in directives(written()[0], "proxy_set_header")

    production.TRUSTED_PROXIES = 2

    nginx, _units = written()
    assert "X-Forwarded-For $proxy_add_x_forwarded_for" in directives(nginx, "proxy_set_header")
    assert directives(nginx, "limit_req") == []  # all visitors come from the address of the first proxy


def test_nobody_waits_until_another_has_the_same_form(production):
    """nginx cannot know before the answer that a page will not be kept: a lock would let a class room in one by one."""
    assert directives(written()[0], "proxy_cache_lock") == []


@pytest.mark.parametrize(
    ("name", "value", "words"),
    [
        ("SITE_URL", "http://portal.example", "Set SITE_URL"),
        ("SITE_URL", "https://other.example", "ALLOWED_HOSTS does not include other.example"),
        ("BEHIND_PROXY", False, "Set BEHIND_PROXY=1"),
        ("INSECURE", True, "DEBUG, DEMO and PLAIN_HTTP"),
        ("MEDIA_ROOT", "/srv/my portal", "Choose another name"),
        ("MEDIA_ROOT", "/srv/portal;", "Choose another name"),
    ],
)
def test_settings_that_no_visitor_could_use_are_refused_with_what_to_do(production, tmp_path, name, value, words):
    setattr(production, name, value)

    with pytest.raises(CommandError, match=words):
        call_command("write_server_files", root=tmp_path, user="portal")

    assert list(tmp_path.iterdir()) == []


def test_the_portal_never_runs_as_root(production, tmp_path):
    with pytest.raises(CommandError, match="a dedicated user"):
        call_command("write_server_files", root=tmp_path, user="root")


@pytest.mark.release
@pytest.mark.nginx
def test_folders_that_the_units_may_write_to_are_made_for_their_user(production, tmp_path, monkeypatch):
    given = []
    monkeypatch.setattr("shutil.chown", lambda place, user: given.append((place.name, user)))
    production.MEDIA_ROOT, production.BACKUP_ROOT = tmp_path / "far/media", tmp_path / "backups"

    call_command("write_server_files", root=tmp_path, user="portal", stdout=io.StringIO())

    assert given == [("media", "portal"), ("backups", "portal")]
    assert (tmp_path / "far/media").is_dir()


@pytest.mark.release
@pytest.mark.nginx
def test_the_first_certificate_is_made_here_and_a_bought_one_stays(production, tmp_path):
    def write():
        call_command("write_server_files", root=tmp_path, user="portal", stdout=io.StringIO())

    write()
    certificate = tmp_path / "etc/ssl/cluster-portal"
    shown = subprocess.run(
        ["openssl", "x509", "-noout", "-ext", "subjectAltName", "-in", certificate / "fullchain.pem"],
        capture_output=True,
        text=True,
        check=True,
    )
    assert "DNS:portal.example, DNS:old.example" in shown.stdout
    assert (certificate / "privkey.pem").stat().st_mode & 0o077 == 0

    bought = tmp_path / "bought"
    bought.mkdir()
    (bought / "fullchain.pem").write_text("theirs")
    certificate.unlink()
    certificate.symlink_to(bought)
    write()
    assert (certificate / "fullchain.pem").read_text() == "theirs"


def test_the_manual_leads_from_a_bare_machine_to_the_portal_in_ten_commands():
    text = (ROOT / "docs/operations/installation.md").read_text(encoding="utf-8").partition("## In production")[2]
    commands = re.search(r"```sh\n(.*?)```", text, re.DOTALL)[1].splitlines()

    assert len(commands) <= 10
    scripts = [line.removeprefix("/srv/portal/") for line in commands if line.startswith("/srv/portal/")]
    assert scripts == ["deploy/setup.sh", "deploy/certificate.sh"]
    assert [script for script in scripts if not os.access(ROOT / script, os.X_OK)] == []
    ours = {line.split()[1] for line in commands if line.startswith("cluster-portal ")}
    assert ours <= set(get_commands())
