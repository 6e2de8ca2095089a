"""Generate the nginx and systemd configuration from the templates in ``deploy/server/`` and the settings.

Nothing here is asked for twice: names, folders, the greatest upload and the number of proxies are read where the portal
itself reads them, and the address of the web process where gunicorn reads it.
"""

import os
import re
import runpy
import socket
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from django.conf import settings
from django.http.request import validate_host
from django.template import Context, Engine

from core.cache.page_cache import TRACKING_PARAMETERS
from core.paths import IS_INSTALLED
from filing.uploads import FILES_IN_A_FORM, room_for_files
from ops.checks import LOCAL_HOSTS

TEMPLATES = Path("deploy/server")
UNITS = ("web.service", "worker.service", "backup.service", "backup.timer", "watch.service", "watch.timer")
COMMAND = "usr/local/bin/cluster-portal"
TARGETS = {"nginx.conf": "etc/nginx/conf.d/cluster-portal.conf", "cluster-portal": COMMAND} | {
    unit: f"etc/systemd/system/cluster-portal-{unit}" for unit in UNITS
}
CERTIFICATE = "etc/ssl/cluster-portal"
WORDS_OF_A_FORM = 1024 * 1024  # bytes beside the files
PLAIN = re.compile(r"[\w./:@+-]+", re.ASCII)  # what needs no quotes in either kind of file


class ServerFilesError(Exception):
    """Why no server can be set up from these settings, with what to do."""


def server_files(root: Path, *, user: str = "", listen: tuple[str, ...] = (), http_port: int = 80) -> dict[Path, str]:
    """File contents by path under ``root``, which is ``/`` in production."""
    refuse_what_cannot_serve()
    values = site() | machine(root, user) | {"addresses": listen or every_address(), "http_port": http_port}
    refuse_odd_signs(values)
    engine = Engine(dirs=[str(settings.BASE_DIR / TEMPLATES)], autoescape=False)
    texts: dict[Path, str] = {}
    for template, target in TARGETS.items():
        origin = f"Written by `manage.py write_server_files` from {TEMPLATES / template} and .env: change those."
        texts[root / target] = engine.get_template(template).render(Context(values | {"written_by": origin}))
    return texts


def refuse_odd_signs(values: dict[str, Any]) -> None:
    """nginx and systemd each have their own quotes; paths and names that need none are right in both."""
    words = [values[name] for name in ("root", "folder", "static_root", "web", "env_file")]
    for word in [*words, *values["names"], *values["writable"]]:
        if str(word) and not PLAIN.fullmatch(str(word)):
            raise ServerFilesError(f"Choose another name, using only letters, digits, dots and dashes, for: {word}")


def refuse_what_cannot_serve() -> None:
    """Reject settings that would cause redirect loops or refuse valid requests."""
    if IS_INSTALLED:
        raise ServerFilesError(
            "nginx and systemd are set up from a checkout of the portal: docs/operations/installation.md."
        )
    host = urlsplit(settings.SITE_URL).hostname or ""
    if settings.INSECURE:
        raise ServerFilesError("DEBUG, DEMO and PLAIN_HTTP are for local use only. Remove them from .env.")
    if not settings.SITE_URL.startswith("https://"):
        raise ServerFilesError("Set SITE_URL to the address of the portal, such as https://portal.example.org.")
    if not validate_host(host, settings.ALLOWED_HOSTS):
        raise ServerFilesError(f"ALLOWED_HOSTS does not include {host}, the host in SITE_URL.")
    if not settings.BEHIND_PROXY:
        raise ServerFilesError("Set BEHIND_PROXY=1: the portal runs behind nginx and must trust its headers.")


def largest_body() -> int:
    """The size of the largest request that any form needs, in bytes."""
    return room_for_files() + WORDS_OF_A_FORM


def site() -> dict[str, Any]:
    """The public host names and ports."""
    address = urlsplit(settings.SITE_URL)
    others = [host for host in settings.ALLOWED_HOSTS if host not in LOCAL_HOSTS]
    return {
        "host": address.hostname,
        "names": list(dict.fromkeys([str(address.hostname), *others])),
        "https_port": address.port or 443,
        "port_in_links": f":{address.port}" if address.port else "",
        "greatest_body": largest_body(),
        "files_in_one_form": FILES_IN_A_FORM,
        "behind_others": settings.TRUSTED_PROXIES > 1,
        "session_cookie": settings.SESSION_COOKIE_NAME,
        "tracking_parameters": TRACKING_PARAMETERS,
        "static_url": settings.STATIC_URL,
    }


def machine(root: Path, user: str) -> dict[str, Any]:
    """Local paths and the service user, by default the owner of the project's folder."""
    folder = Path(settings.BASE_DIR)
    runner = user or folder.owner()
    if runner == "root":
        raise ServerFilesError(f"{folder} belongs to root. Give it to a dedicated user, who will run the portal.")
    writable = [Path(settings.MEDIA_ROOT), Path(settings.BACKUP_ROOT)]
    uploads = settings.STORAGES["default"]
    if uploads["BACKEND"] == "filing.storage.MountedFolder":
        writable.append(Path(uploads["OPTIONS"]["location"]))
    if settings.BACKUP_COPY:
        writable.append(Path(settings.BACKUP_COPY))
    if settings.DATABASES["default"]["ENGINE"].endswith("sqlite3"):
        writable.append(Path(settings.DATABASES["default"]["NAME"]).parent)
    at_home = any(path.is_relative_to(home) for path in [folder, *writable] for home in ("/home", "/root"))
    return {
        "root": "" if root == Path("/") else root,
        "certificate": root / CERTIFICATE,
        "folder": folder,
        "static_root": Path(settings.STATIC_ROOT),
        "user": runner,
        "writable": writable,
        "protect_home": "read-only" if at_home else "yes",
        "env_file": os.environ.get("ENV_FILE", ""),
        "web": runpy.run_path(str(folder / "gunicorn.conf.py"))["bind"],
        "time_zone": settings.TIME_ZONE,
    }


def every_address() -> tuple[str, ...]:
    return ("0.0.0.0", "[::]") if socket.has_dualstack_ipv6() else ("0.0.0.0",)  # noqa: S104  (a public site)
