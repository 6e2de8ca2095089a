"""Prompt for settings and write the first ``.env``. Uses only the standard library: nothing is installed yet."""

import getpass
import os
import re
import secrets
import sys
from collections.abc import Callable
from pathlib import Path
from typing import TypeVar
from urllib.parse import quote

ENV_FILE = Path(__file__).resolve().parent.parent / ".env"  # unless another is named
HOST = re.compile(r"(?=.{4,253}$)([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)+[a-z][a-z0-9-]*[a-z0-9]")
SERVER = re.compile(r"([\w.-]+)(?::(\d{1,5}))?", re.ASCII)
ADDRESS = re.compile(r"[^@\s<>]+@[^@\s<>]+\.[^@\s<>]+")
SCHEMES = {"25": "smtp", "465": "smtp+ssl"}  # other ports use STARTTLS
SUBMISSION = "587"
Answer = TypeVar("Answer")


def main(file: Path) -> None:
    if os.path.lexists(file):
        sys.exit(
            f"{file} already exists and was not changed. Edit it (see .env.example), or, if only the demo has used it, "
            "move it away and run this again. A portal with real data must keep its SECRET_KEY and BACKUP_KEY."
        )
    if not os.access(file.parent, os.W_OK):
        sys.exit(f"{file} cannot be written. Check that its folder exists and that you may write to it.")
    host = asked(("The portal's host name, such as portal.example.org"), host_of)
    server, port = asked("Mail server, such as mail.example.org or mail.example.org:465", server_of)
    name = asked(("Username on the mail server (leave empty if none is needed)"), str.strip)
    password = secretly("Its password") if name else ""
    sender = asked(("Sender's email address, such as portal@example.org"), address_of)
    login = f"{quote(name, safe='')}:{quote(password, safe='')}@" if name else ""
    values = {
        "SECRET_KEY": secrets.token_urlsafe(50),
        "SITE_URL": f"https://{host}",
        "ALLOWED_HOSTS": host,
        "BEHIND_PROXY": "1",
        "SECURITY_CONTACT": f"mailto:{sender}",
        "DATABASE_URL": "postgres://portal@/portal?host=/var/run/postgresql",
        "EMAIL_URL": f"{SCHEMES.get(port, 'smtp+tls')}://{login}{server}:{port}",
        "DEFAULT_FROM_EMAIL": sender,
    }
    lines = [("# See .env.example for what each setting means and for the other available settings.\n")]
    lines += [f"{key}={value}\n" for key, value in values.items()]
    file.touch(mode=0o600, exist_ok=False)
    with file.open("w", encoding="utf-8") as out:
        out.writelines(lines)
        out.flush()
        os.fsync(out.fileno())  # it holds the only copy of the secret key
    print(f"The settings are in {file}.")


def asked(question: str, understood: Callable[[str], Answer]) -> Answer:
    """Prompt until the answer is valid."""
    while True:
        try:
            return understood(input(f"{question}: "))
        except ValueError as refusal:
            print(f"  {refusal}")


def secretly(question: str) -> str:
    """Read without echo on a terminal, otherwise as a plain line."""
    return getpass.getpass(f"{question}: ") if sys.stdin.isatty() else input()


def host_of(text: str) -> str:
    host = text.strip().lower().removeprefix("https://").rstrip("/")
    if not HOST.fullmatch(host):
        raise ValueError(
            "That is no host name: letters, digits and dashes with dots between, such as portal.example.org."
        )
    return host


def server_of(text: str) -> tuple[str, str]:
    found = SERVER.fullmatch(text.strip())
    if not found:
        raise ValueError("Write the server's name, and its port after a colon where it is not 587.")
    return found[1], found[2] or SUBMISSION


def address_of(text: str) -> str:
    if not ADDRESS.fullmatch(text.strip()):
        raise ValueError("That is no e-mail address.")
    return text.strip()


if __name__ == "__main__":
    try:
        main(Path(sys.argv[1]) if len(sys.argv) > 1 else ENV_FILE)
    except (EOFError, KeyboardInterrupt):
        sys.exit("\nNothing was saved. Start again when you have all the details.")
    except OSError as error:
        sys.exit(f"The settings could not be saved: {error}")
