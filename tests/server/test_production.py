"""A production server with real PostgreSQL, nginx, certbot and Pebble. ``systemctl`` and ``docker`` are stubs."""

import shutil
import time

import pytest
from django.urls import reverse
from uv import find_uv_bin

from tests.support.server import missing_requirement, running_server
from tests.support.tls import HOST, issue, write_pair
from tests.support.wheels import FOLDER_SETTINGS, INSTALLER, write_wheel

pytestmark = [pytest.mark.release, pytest.mark.long, pytest.mark.sqlite]  # once: the server has its own database

SETUP = "/srv/portal/deploy/setup.sh"
ON_SERVER = "/srv/portal/deploy/certificate.sh"
IN_CONTAINER = "/srv/portal/deploy/container_certificate.sh"
LINEAGE = "/etc/letsencrypt/live/cluster-portal"
CERTBOT = f"certbot certonly --webroot --webroot-path /var/www/html --cert-name cluster-portal --domain {HOST}"
RENEW = "certbot renew --force-renewal --no-random-sleep-on-renew"
HOOK_OF_0_10 = 'ln -sfn "$RENEWED_LINEAGE" /etc/ssl/cluster-portal && systemctl reload nginx'
GET_FREE = {ON_SERVER: ON_SERVER, IN_CONTAINER: f"{CERTBOT} --deploy-hook {IN_CONTAINER}"}
both_scripts = pytest.mark.parametrize("script", [ON_SERVER, IN_CONTAINER], ids=["server", "container"])


@pytest.fixture(scope="module")
def installed(tmp_path_factory):
    if missing := missing_requirement():
        pytest.skip(f"The server test needs {missing}")
    with running_server(tmp_path_factory.mktemp("server")) as machine:
        machine.run(SETUP, typed=f"{HOST}\n127.0.0.1:25\n\nportal@example.org\n")
        machine.run("cluster-portal load_cluster samples/khuzestan/reported.toml")
        machine.run("cp -a /etc/ssl/cluster-portal-own self-signed")
        yield machine


@pytest.fixture
def machine(installed):
    """The server with its first, self-signed certificate."""
    installed.run("""
        rm -rf /etc/ssl/cluster-portal* /etc/letsencrypt/archive /etc/letsencrypt/live /etc/letsencrypt/renewal
        cp -a self-signed /etc/ssl/cluster-portal-own
        ln -s cluster-portal-own /etc/ssl/cluster-portal
        systemctl reload nginx
    """)
    return installed


def fetch(machine, path):
    options = "--silent --insecure --retry 6 --output page --write-out '%{http_code} %{content_type}'"
    return machine.run(f"curl {options} https://{HOST}{path}")


def stored(machine, folder):
    return machine.run(f"openssl x509 -in {folder}/fullchain.pem")


def served(machine):
    """The certificate that visitors get. A reload is asynchronous, so wait until it is the installed one."""
    expected = stored(machine, "/etc/ssl/cluster-portal")
    for _attempt in range(100):
        if expected in machine.run(f"openssl s_client -connect {HOST}:443 || true"):
            return expected
        time.sleep(0.2)
    raise AssertionError("nginx does not serve the installed certificate.")


def buy(machine, key=None):
    """Put a new certificate in the folder ``my files``, and return it."""
    pair = issue()
    write_pair(machine.path("/root/my files"), pair.pem(), key or pair.key())
    return pair.pem().decode()


def test_server_is_isolated(machine):
    assert machine.run("ip -brief link show up | cut -d ' ' -f 1") == "lo\n"
    assert set(machine.run("findmnt --list --noheadings -O rw -o FSTYPE").split()) == {"overlay", "proc", "tmpfs"}


def test_pages_and_pdf_are_served(machine):
    assert fetch(machine, "/") == "200 text/html; charset=utf-8"
    assert fetch(machine, "/accounts/login/") == "200 text/html; charset=utf-8"
    assert fetch(machine, reverse("editions:state_pdf", args=[1403])) == "200 application/pdf"


def test_nightly_makes_a_backup(machine):
    backups = machine.path("/srv/portal/backups")
    before = set(backups.glob("*.tar"))
    machine.run("systemctl start cluster-portal-backup")
    assert len(set(backups.glob("*.tar")) - before) == 1


def test_machines_pip_settings_apply_with_uv(machine):
    """As ``setup.sh`` calls the installer, but in another folder and with one library."""
    machine.run("install -D --target-directory=/srv/other/deploy /srv/portal/deploy/install.sh")
    machine.path("/srv/other/requirements.txt").write_text(write_wheel(machine.path("/srv/wheels")))
    machine.path("/etc/pip.conf").write_text(FOLDER_SETTINGS)
    shutil.copy(find_uv_bin(), machine.path("/srv/other/uv"))
    machine.run("chmod -R a+rX /srv/wheels /etc/pip.conf && chown -R portal: /srv/other")

    machine.run("""
        cd /srv/other
        PATH=$PWD:/srv/portal/.venv/bin:$PATH runuser -u portal -- deploy/install.sh requirements.txt
    """)

    assert machine.run(f"cat /srv/other/{INSTALLER}") == "pip\n"


def test_systemd_accepts_the_units(machine):
    assert "cluster-portal" not in machine.run("systemd-analyze verify /etc/systemd/system/cluster-portal-*")


@both_scripts
def test_certificate_is_issued_and_renewed(machine, script):
    machine.run(GET_FREE[script])
    first = served(machine)
    assert first == stored(machine, LINEAGE)

    machine.run(RENEW)
    assert served(machine) == stored(machine, LINEAGE)
    assert served(machine) != first


@both_scripts
def test_bought_certificate_survives_renewal(machine, script):
    machine.run(GET_FREE[script])
    bought = buy(machine)
    machine.run(f"{script} 'my files'")
    machine.run("rm -r 'my files'")
    machine.run(RENEW)
    assert served(machine) == bought
    assert machine.run("stat --format=%a /etc/ssl/cluster-portal/privkey.pem") == "600\n"

    machine.run(f"{script} {LINEAGE}")
    machine.run(RENEW)
    assert served(machine) == stored(machine, LINEAGE)


@both_scripts
def test_wrong_key_changes_nothing(machine, script):
    before = served(machine)
    buy(machine, key=issue().key())
    output = machine.run(f"{script} 'my files'", status=1)
    machine.run("nginx -t")
    assert served(machine) == before
    assert "Nothing was changed" in output


def test_interrupted_copy_changes_nothing(machine):
    before = served(machine)
    buy(machine)
    docker = machine.path("/root/docker")
    docker.write_text('#!/bin/sh\ncase "$*" in *privkey*) exit 7 ;; esac\nexec /stubs/docker "$@"\n')
    docker.chmod(0o755)
    machine.run(f"PATH=/root:$PATH {IN_CONTAINER} 'my files'", status=7)
    machine.run("nginx -t")
    assert served(machine) == before


def test_upgrade_replaces_the_old_hook(machine):
    machine.run(f"{CERTBOT} --deploy-hook '{HOOK_OF_0_10}'")
    bought = buy(machine)
    machine.run("ln -sfn '/root/my files' /etc/ssl/cluster-portal")
    machine.run(SETUP)
    machine.run(RENEW)
    assert served(machine) == bought

    machine.run(ON_SERVER)
    machine.run(RENEW)
    assert served(machine) == stored(machine, LINEAGE)
