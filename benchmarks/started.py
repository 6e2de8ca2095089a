"""The whole portal under ``cluster-portal start`` or ``host``, on the benchmark's database."""

import secrets
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

from django.db import connection

from benchmarks.served import HOST, ROOT, Server, free_port

COMMAND = "from cluster_portal.command import main; main()"
NOT_FOR_HOST = ("DATABASE_URL", "DEBUG", "DEMO", "ENV_FILE", "MEDIA_ROOT", "SAMPLE_PASSWORD", "STATIC_ROOT")
READY_WITHIN = 600  # seconds; `host` first collects the static files and upgrades a copy of the data


@contextmanager
def started(command: str, **settings: str) -> Iterator[Server]:
    """Yield the portal once it answers."""
    port = free_port()
    with TemporaryDirectory(prefix="portal-started-", ignore_cleanup_errors=True) as folder:
        Path(folder, "staticfiles").mkdir()
        environment = {
            "DJANGO_SETTINGS_MODULE": "benchmarks.sweep.settings",
            "SECRET_KEY": secrets.token_urlsafe(50),
            "BACKUP_KEY": secrets.token_urlsafe(20),
            "BIND": f"127.0.0.1:{port}",
            "PYTHONPATH": str(ROOT),
        }
        if command == "host":
            environment |= prepare_hosting(Path(folder))
        else:
            environment |= {"DEMO": "0", "PLAIN_HTTP": "1", "SITE_URL": f"http://{HOST}:{port}"}
            environment |= {"MEDIA_ROOT": f"{folder}/media", "STATIC_ROOT": f"{folder}/staticfiles"}
        words = [sys.executable, "-c", COMMAND, "--folder", folder, command]
        with Server(words, port, **environment | settings) as portal:
            wait_until_ready(portal)
            yield portal


def prepare_hosting(folder: Path) -> dict[str, str]:
    """``host`` takes its data only from SQLite in its own folder, and ignores blank variables."""
    with connection.cursor() as cursor:
        cursor.execute("VACUUM INTO %s", [str(folder / "db.sqlite3")])
    return dict.fromkeys(NOT_FOR_HOST, "") | {"SITE_URL": f"https://{HOST}", "WITHOUT_DISK": "1"}


def wait_until_ready(portal: Server) -> None:
    deadline = time.monotonic() + READY_WITHIN
    while portal.ask("/readyz")[0] != 200:
        if time.monotonic() > deadline:
            sys.exit("The portal did not become ready.")
        time.sleep(1)  # polling another process: there is nothing to wait on
