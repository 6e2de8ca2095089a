"""A minimal HTTP client for the deployment check, with cookies, forms, uploads and verified TLS."""

import http.client
import secrets
import socket
import ssl
import time
from dataclasses import dataclass
from http.cookies import SimpleCookie
from urllib.parse import urlencode

from kit_machine import ADMINISTRATOR, HOST, PASSWORD, Machine

FORM = "application/x-www-form-urlencoded"


@dataclass
class Answer:
    status: int
    headers: http.client.HTTPMessage
    body: bytes
    seconds: float

    @property
    def text(self) -> str:
        return self.body.decode(errors="replace")

    @property
    def cache(self) -> str:
        """HIT, MISS, BYPASS, EXPIRED or STALE, as nginx says."""
        return self.headers.get("X-Cache") or ""


class Visitor:
    """``address`` is the source address, in 127.0.0.0/8."""

    def __init__(self, machine: Machine, address: str = "127.0.0.1") -> None:
        self.machine = machine
        self.address = address
        self.cookies = {"csrftoken": "a" * 32}
        self.tls = ssl.create_default_context(cafile=str(machine.folder / "etc/ssl/cluster-portal/fullchain.pem"))

    def line(self, name: str = HOST) -> ssl.SSLSocket:
        """An open connection to nginx, by the name of the portal."""
        plain = socket.create_connection(("127.0.0.1", self.machine.https), 90, (self.address, 0))
        return self.tls.wrap_socket(plain, server_hostname=name)

    def ask(self, method: str, path: str, body: bytes | None = None, **headers: str) -> Answer:
        begun = time.monotonic()
        site = f"{HOST}:{self.machine.https}"
        talk = http.client.HTTPConnection(HOST, self.machine.https)
        talk.sock = self.line()
        sent = {"Host": site, "Cookie": "; ".join(f"{name}={value}" for name, value in self.cookies.items())}
        if method == "POST":
            sent |= {"Referer": f"https://{site}/", "X-CSRFToken": self.cookies["csrftoken"]}
        try:
            talk.request(method, path, body, sent | {name.replace("_", "-"): value for name, value in headers.items()})
            answer = talk.getresponse()
            found = Answer(answer.status, answer.headers, answer.read(), time.monotonic() - begun)
        finally:
            talk.close()
        for header in answer.headers.get_all("Set-Cookie", []):
            self.cookies |= {name: morsel.value for name, morsel in SimpleCookie(header).items()}
        self.cookies = {name: value for name, value in self.cookies.items() if value}
        return found

    def get(self, path: str, **headers: str) -> Answer:
        return self.ask("GET", path, None, **headers)

    def post(self, path: str, **fields: str) -> Answer:
        return self.ask("POST", path, urlencode(fields).encode(), Content_Type=FORM)

    def upload(self, path: str, name: str, content: bytes, **fields: str) -> Answer:
        """A form with one file in the field ``files``."""
        mark = secrets.token_hex(16)
        parts = [
            f'--{mark}\r\nContent-Disposition: form-data; name="{key}"\r\n\r\n{value}\r\n'
            for key, value in fields.items()
        ]
        parts.append(
            f'--{mark}\r\nContent-Disposition: form-data; name="files"; filename="{name}"\r\n'
            "Content-Type: application/pdf\r\n\r\n"
        )
        body = "".join(parts).encode() + content + f"\r\n--{mark}--\r\n".encode()
        return self.ask("POST", path, body, Content_Type=f"multipart/form-data; boundary={mark}")

    def sign_in(self, **headers: str) -> Answer:
        fields = urlencode({"login": ADMINISTRATOR, "password": PASSWORD}).encode()
        return self.ask("POST", "/accounts/login/", fields, Content_Type=FORM, **headers)

    def begin_registration(self, contact: str) -> str:
        """The address of a firm's draft, whose link and code are on their way to the contact."""
        answer = self.post("/members/register/", contact=contact)
        place = answer.headers.get("Location") or ""
        if answer.status != 302 or not place.startswith("/members/register/"):
            raise AssertionError(f"the registration began with {answer.status}")
        return place.rsplit("/", 2)[0]


def pdf(size: int) -> bytes:
    """A file of this size that no other upload equals."""
    head = b"%PDF-1.7\n1 0 obj<<>>endobj\n%"
    end = b"\ntrailer<<>>\n%%EOF\n"
    return head + secrets.token_hex((size - len(head) - len(end)) // 2).encode() + end
