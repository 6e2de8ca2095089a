"""Check a port before a server starts. Needs neither Django nor settings."""

import errno
import socket
import sys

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
