"""The page cache: an in-process response cache for anonymous requests, in front of Django.

A response is stored for as long as its own ``Cache-Control`` allows (``PAGE_CACHE_SECONDS`` for public pages), and only
if it is public, sets no cookie and varies on nothing but the cookie. Requests with a session or message cookie bypass
it. The CSRF cookie does not count: it changes no page without a form, and a page with a form sets it again.
"""

import gzip
import re
import time
from collections.abc import Callable, Iterable
from threading import Lock
from typing import Any

import brotli
from django.conf import settings

from core.proxies import demo_variant

Headers = list[tuple[str, str]]
Start = Callable[..., Any]
Application = Callable[[dict[str, Any], Start], Iterable[bytes]]

MOST_BYTES = 16 * 1024 * 1024  # per process; the oldest entry is evicted first
LARGEST = MOST_BYTES // 16  # per response, so that a few files cannot evict all pages
WHERE = ("wsgi.url_scheme", "HTTP_X_FORWARDED_PROTO", "HTTP_HOST", "SCRIPT_NAME", "PATH_INFO")
TAG = "ETag"
ASKED_TAG = "HTTP_IF_NONE_MATCH"
OWN = {"Content-Length", "Vary", TAG}  # headers that the cache sets itself
ALSO_OF_304 = {"Cache-Control", "Content-Location", "Date", "Expires", "Last-Modified", "Set-Cookie", "Vary", TAG}
ALSO_OF_304 |= {"Age", "X-Accel-Expires"}
KNOWN_DIFFERENCES = {"cookie", "accept-encoding"}
PACKERS = {
    "br": lambda body: brotli.compress(body, quality=5, lgwin=18),
    "gzip": lambda body: gzip.compress(body, 6, mtime=0),
}
TAKES = {coding: re.compile(rf"\b{coding}\b(?!\s*;\s*q=0(\.0*)?\s*(,|$))") for coding in PACKERS}
TEXTS = re.compile(r"text/|image/svg|application/([\w.-]+\+)?(json|xml|javascript)")
# A regular expression, which also goes into the configuration of nginx.
TRACKING_PARAMETERS = "utm_[a-z_]+|fbclid|gclid|gbraid|wbraid|dclid|msclkid|yclid|igshid|igsh|mc_cid|mc_eid"
TRACKING = re.compile(rf"(?:{TRACKING_PARAMETERS})(?:=|$)")
SHORT = 1000  # bytes that fit a packet anyway


class Answer:
    """A cached response. Each compressed variant is built on first use."""

    def __init__(self, headers: Headers, body: bytes, lifetime: int) -> None:
        named = dict(headers)
        self.made_at = time.monotonic()
        self.lifetime = lifetime
        self.tag = weak(named[TAG])
        self.is_text = len(body) > SHORT and TEXTS.match(named.get("Content-Type", "")) is not None
        self.headers = [pair for pair in headers if pair[0] not in OWN]
        self.headers += [(TAG, self.tag), ("Vary", "Cookie, Accept-Encoding")]
        self.forms = {"": (self.headers, body)}
        self.size = len(body) * (1 + len(PACKERS) if self.is_text else 1)  # upper bound with all variants

    def age(self) -> int:
        return int(time.monotonic() - self.made_at)

    def left(self) -> int:
        """Seconds for which a proxy may still cache it, less one because ages are rounded down."""
        return self.lifetime - 1 - self.age()

    def form(self, accepted: str) -> tuple[Headers, bytes]:
        """Headers and body for the accepted content encodings."""
        coding = next((coding for coding in PACKERS if TAKES[coding].search(accepted)), "") if self.is_text else ""
        if coding not in self.forms:
            packed = PACKERS[coding](self.forms[""][1])
            self.forms[coding] = ([*self.headers, ("Content-Encoding", coding)], packed)
        return self.forms[coding]


class PageCache:
    """WSGI middleware that caches responses to anonymous requests."""

    def __init__(self, portal: Application) -> None:
        self.portal = portal
        self.lock = Lock()
        self.answers: dict[tuple[str, ...], Answer] = {}  # the oldest first
        self.size = 0
        self.personal = (f"{settings.SESSION_COOKIE_NAME}=", "messages=")

    def __call__(self, environ: dict[str, Any], start: Start) -> Iterable[bytes]:
        if environ["REQUEST_METHOD"] in ("GET", "HEAD") and environ.get("QUERY_STRING"):
            environ["QUERY_STRING"] = without_tracking(environ["QUERY_STRING"])
        answer = self.find(environ)
        if answer:
            return give(answer, environ, start)
        if self.is_for_everybody(environ):
            return self.ask(place_of(environ), environ, start)
        return self.portal(environ, start)

    def find(self, environ: dict[str, Any]) -> Answer | None:
        """The fresh cached response for this request, if it may be served one."""
        answer = self.answers.get(place_of(environ))
        return answer if answer and answer.left() >= 1 and self.is_for_everybody(environ) else None

    def is_for_everybody(self, environ: dict[str, Any]) -> bool:
        """Whether the request has nothing that could personalise the response."""
        if environ["REQUEST_METHOD"] not in ("GET", "HEAD") or environ.get("QUERY_STRING"):
            return False
        if "HTTP_AUTHORIZATION" in environ or ("HTTP_IF_MODIFIED_SINCE" in environ and ASKED_TAG not in environ):
            return False
        cookies = environ.get("HTTP_COOKIE", "")
        return not any(name in cookies for name in self.personal)

    def ask(self, where: tuple[str, ...], environ: dict[str, Any], start: Start) -> Iterable[bytes]:
        """Render the full page even for a conditional request, so that it can be cached for others."""
        asked = environ.pop(ASKED_TAG, "")
        said: list[tuple[str, Headers]] = []
        response: Any = self.portal(environ, lambda status, headers, *_error: said.append((status, headers)))
        environ[ASKED_TAG] = asked
        status, headers = said[-1]
        lifetime = public_seconds(status, headers, response)
        if lifetime > 1 and environ["REQUEST_METHOD"] == "GET":
            answer = Answer(headers, response.content, lifetime)
            response.close()
            self.keep(where, answer)
            return give(answer, environ, start)
        if status.startswith("200 ") and has(asked, weak(dict(headers).get(TAG, ""))):
            response.close()
            return unchanged(headers, start)
        start(status, headers)
        return response

    def keep(self, where: tuple[str, ...], answer: Answer) -> None:
        with self.lock:
            self.drop(where)
            self.answers[where] = answer
            self.size += answer.size
            while self.answers:
                oldest = next(iter(self.answers))
                if self.size <= MOST_BYTES and self.answers[oldest].left() >= 1:
                    break
                self.drop(oldest)

    def drop(self, where: tuple[str, ...]) -> None:
        answer = self.answers.pop(where, None)
        self.size -= answer.size if answer else 0


def without_tracking(query: str) -> str:
    """Removed before Django sees them: pages repeat their query in links, which the next visitor would get."""
    return "&".join(part for part in query.split("&") if not TRACKING.match(part))


def place_of(environ: dict[str, Any]) -> tuple[str, ...]:
    return (demo_variant(environ), *(environ.get(name, "") for name in WHERE))


def public_seconds(status: str, headers: Headers, response: Any) -> int:
    """The response's lifetime in a shared cache; 0 if it is not cacheable."""
    named = dict(headers)
    if not status.startswith("200 ") or TAG not in named:
        return 0
    if getattr(response, "streaming", True) or len(response.content) > LARGEST:
        return 0
    if "Set-Cookie" in named or "Content-Encoding" in named:
        return 0
    if {name.strip().lower() for name in named.get("Vary", "Cookie").split(",")} - KNOWN_DIFFERENCES:
        return 0
    rules = dict(rule.strip().partition("=")[::2] for rule in named.get("Cache-Control", "").lower().split(","))
    if "public" not in rules or {"no-cache", "no-store", "private"} & rules.keys():
        return 0
    return int(rules.get("s-maxage") or rules.get("max-age") or 0)


def give(answer: Answer, environ: dict[str, Any], start: Start) -> list[bytes]:
    """Send the cached response, or 304 if the ETag matches."""
    times = [("Age", str(answer.age())), ("X-Accel-Expires", str(max(answer.left(), 0)))]  # nginx ignores Age
    if has(environ.get(ASKED_TAG, ""), answer.tag):
        return unchanged(answer.headers + times, start)
    headers, body = answer.form(environ.get("HTTP_ACCEPT_ENCODING", ""))
    start("200 OK", [*headers, *times, ("Content-Length", str(len(body)))])
    return [] if environ["REQUEST_METHOD"] == "HEAD" else [body]


def unchanged(headers: Headers, start: Start) -> list[bytes]:
    start("304 Not Modified", [pair for pair in headers if pair[0] in ALSO_OF_304])
    return []


def weak(tag: str) -> str:
    """Make the ETag weak, because compressed variants differ in their bytes."""
    return tag if tag.startswith("W/") or not tag else f"W/{tag}"


def has(asked: str, tag: str) -> bool:
    """Whether the browser named this tag, weak or strong."""
    return bool(tag) and (tag.removeprefix("W/") in asked or asked.strip() == "*")
