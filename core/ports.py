"""Check a port before a server starts, and whether it answers afterwards. Needs neither Django nor settings."""

import errno
import http.client
import socket
import sys
from contextlib import closing

from core import system


def listen_on(host: str, port: int) -> socket.socket:
    return socket.create_server((host, port), family=socket.AF_INET6 if ":" in host else socket.AF_INET)


def require_free_port(text: str, *, advice: str, host: str = "127.0.0.1") -> int:
    """Return the port's number, or exit with one line that says why no server can listen there."""
    if not (text.isdecimal() and 0 < int(text) < 65536):
        sys.exit(f"PORT must be a number between 1 and 65535, not {text!r}.")
    try:
        listen_on(host, int(text)).close()
    except OSError as error:
        denied = "is reserved by Windows or another program" if system.IS_WINDOWS else "needs root privileges"
        causes = {errno.EACCES: denied, errno.EADDRINUSE: "is taken by another program"}
        cause = causes.get(error.errno or 0, f"cannot be opened on {host}")
        sys.exit(f"Port {text} {cause}; {advice}.")
    return int(text)


def is_ready(port: int, path: str = "/readyz", timeout: int = 5, *, host: str = "127.0.0.1") -> bool:
    """Connects directly: urllib would send the request to ``http_proxy``."""
    try:
        with closing(http.client.HTTPConnection(host, port, timeout=timeout)) as client:
            client.request("GET", path)
            return client.getresponse().status == 200
    except OSError, http.client.HTTPException:
        return False


def answers_at(bind: str, path: str) -> bool:
    """Whether the server at ``host:port`` serves this path. Other kinds of address cannot be asked, and count as up."""
    host, _colon, port = bind.rpartition(":")
    if not port.isdecimal():
        return True
    is_any_host = host in {"", "0.0.0.0"}  # noqa: S104  (Windows cannot connect to that address)
    return is_ready(int(port), path, host="127.0.0.1" if is_any_host else host.strip("[]"))
