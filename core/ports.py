"""Check a port before a server starts. Needs neither Django nor settings."""

import errno
import socket
import sys


def require_free_port(text: str, *, advice: str, host: str = "127.0.0.1") -> int:
    """Return the port's number, or exit with one line that says why no server can listen there."""
    if not (text.isdecimal() and 0 < int(text) < 65536):
        sys.exit(f"PORT must be a number between 1 and 65535, not {text!r}.")
    try:
        socket.create_server((host, int(text)), family=socket.AF_INET6 if ":" in host else socket.AF_INET).close()
    except OSError as error:
        causes = {errno.EACCES: "needs root privileges", errno.EADDRINUSE: "is taken by another program"}
        cause = causes.get(error.errno or 0, f"cannot be opened on {host}")
        sys.exit(f"Port {text} {cause}; {advice}.")
    return int(text)
