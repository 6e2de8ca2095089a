"""A process of gunicorn that gives a kept answer before anything else looks at the request.

Whoever comes without a proxy would otherwise wait for rules that are there for uploads, trailers and odd clients, and
for the visitor before them to hang up. Only the plainest request is read here; all others go gunicorn's own way. Who
may be given what is kept is for ``KeptAnswers`` to say, here as there.
"""

import re
import time
from functools import lru_cache
from socket import MSG_PEEK, socket
from typing import Any

from gunicorn import util
from gunicorn.workers.sync import SyncWorker

from core.cache.page_cache import Answer, KeptAnswers, give

MOST = 8192  # bytes of a request without a body
PLAIN = re.compile(rb"GET ((?:/[\w.-]+)*/?) HTTP/1\.1\r\n((?:[A-Za-z0-9-]+: [ -~]*\r\n)+)\r\n")
NOT_PLAIN = {"CONTENT-LENGTH", "TRANSFER-ENCODING", "EXPECT", "UPGRADE"}
EACH_IS_TOLD = ("accesslog", "logconfig", "logconfig_dict", "logconfig_json", "syslog", "statsd_host")


class KeptSyncWorker(SyncWorker):
    """gunicorn takes its threaded worker in place of one whose name ends like this when ``WEB_THREADS`` asks for it."""

    kept: KeptAnswers | None = None
    alive: bool

    def load_wsgi(self) -> None:
        super().load_wsgi()
        if isinstance(self.wsgi, KeptAnswers) and not any(getattr(self.cfg, name) for name in EACH_IS_TOLD):
            self.kept = self.wsgi

    def handle(self, listener: socket, client: socket, addr: Any) -> None:
        if self.kept is None or not self.gave(self.kept, client, addr):
            super().handle(listener, client, addr)

    def gave(self, kept: KeptAnswers, client: socket, addr: Any) -> bool:
        """Whether the request was answered from memory; if not, none of it was taken from the connection."""
        try:
            request = client.recv(MOST, MSG_PEEK)
            environ = self.read(request, addr)
            answer = environ and kept.find(environ)
            if not environ or not answer:
                return False
            client.recv(len(request))
            client.sendall(written(answer, environ))
        except OSError:  # whoever asked is gone
            pass
        client.close()
        self.nr += 1
        if self.nr >= self.max_requests:
            self.alive = False
        return True

    def read(self, request: bytes, addr: Any) -> dict[str, Any] | None:
        """What ``KeptAnswers`` looks at, as gunicorn would say it; None where that takes more than a look."""
        plain = PLAIN.fullmatch(request)
        if not plain:
            return None
        lines = plain[2].decode("ascii").split("\r\n")[:-1]
        headers = {name.upper(): value.strip() for name, _colon, value in (line.partition(":") for line in lines)}
        schemes = [name for name in self.cfg.secure_scheme_headers if name in headers]
        if len(headers) < len(lines) or NOT_PLAIN & headers.keys() or len(schemes) > 1:
            return None
        if schemes and isinstance(addr, tuple) and not {addr[0], "*"} & set(self.cfg.forwarded_allow_ips):
            return None
        is_secure = any(headers[name] == self.cfg.secure_scheme_headers[name] for name in schemes)
        environ = {f"HTTP_{name.replace('-', '_')}": value for name, value in headers.items()}
        return environ | {
            "REQUEST_METHOD": "GET",
            "wsgi.url_scheme": "https" if is_secure else "http",
            "SCRIPT_NAME": "",
            "PATH_INFO": plain[1].decode("ascii"),
        }


def written(answer: Answer, environ: dict[str, Any]) -> bytes:
    """Head and body in one piece."""
    lines = []

    def start(status: str, headers: list[tuple[str, str]]) -> None:
        lines.extend([f"HTTP/1.1 {status}", "Server: gunicorn", f"Date: {date(int(time.time()))}", "Connection: close"])
        lines.extend(f"{name}: {value}" for name, value in headers)

    body = give(answer, environ, start)
    return "\r\n".join([*lines, "\r\n"]).encode("latin-1") + b"".join(body)


@lru_cache(maxsize=1)
def date(second: int) -> str:
    return str(util.http_date(second))
