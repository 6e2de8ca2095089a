"""The whole portal under ``cluster-portal start`` or ``host``, on the benchmark's database."""

import secrets
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

from benchmarks.served import HOST, Server, free_port

COMMAND = "from cluster_portal.command import main; main()"
READY_WITHIN = 600  # seconds; `host` first collects the static files and upgrades a copy of the data


@contextmanager
def started(command: str) -> Iterator[Server]:
    """Yield the portal once it answers."""
    port = free_port()
    with TemporaryDirectory(prefix="portal-started-", ignore_cleanup_errors=True) as folder:
        Path(folder, "staticfiles").mkdir()
        environment = {
            "DJANGO_SETTINGS_MODULE": "benchmarks.sweep.settings",
            "DEMO": "0",
            "SECRET_KEY": secrets.token_urlsafe(50),
            "BACKUP_KEY": secrets.token_urlsafe(20),
            "EMAIL_URL": f"filemail:///{folder}/mail",
            "ENV_FILE": f"{folder}/.env",
            "MEDIA_ROOT": f"{folder}/media",
            "STATIC_ROOT": f"{folder}/staticfiles",
            "BIND": f"127.0.0.1:{port}",
        }
        if command == "host":
            environment |= {"SITE_URL": f"https://{HOST}", "WITHOUT_DISK": "1"}
        else:
            environment |= {"SITE_URL": f"http://{HOST}:{port}", "PLAIN_HTTP": "1"}
        with Server([sys.executable, "-c", COMMAND, "--folder", folder, command], port, **environment) as portal:
            wait_until_ready(portal)
            yield portal


def wait_until_ready(portal: Server) -> None:
    deadline = time.monotonic() + READY_WITHIN
    while portal.ask("/readyz")[0] != 200:
        if time.monotonic() > deadline:
            sys.exit("The portal did not become ready.")
        time.sleep(1)
