"""Going through the portal as a person does: from the first pages on, by links alone."""

import re
from collections import Counter
from functools import cache
from html import unescape
from urllib.parse import urldefrag, urljoin, urlsplit

from django.conf import settings
from django.db import transaction
from django.urls import Resolver404, resolve
from django.utils import translation

LINK = re.compile(  # a link, or a search form
    r"""<(?:(?:a|area|link|iframe|img)\s[^>]*?(?:href|src)|form\s(?![^>]*method="post")[^>]*?action)=["']([^"']*)["']"""
)
HOME = re.compile(r"^\w+://(testserver|portal\.example)")  # the test client's name for us, and SITE_URL
LEAVING = {"accounts:logout", "account_logout", "admin:logout"}
OF_A_KIND = 3  # so many pages behind one name are opened: rows in different states show different links


class Walk:
    """``reached``: names of addresses that some page leads to; ``met``: path and status of each page that was opened;
    ``led_by``: which page showed the link first.
    """

    def __init__(self, client, starts=("/",), of_a_kind=OF_A_KIND):
        self.client, self.of_a_kind = client, of_a_kind
        self.reached, self.met, self.led_by = set(), {}, {}
        self._opened, self._waiting, self._known = Counter(), [], set()
        for start in starts:
            self._note(*place_of(start, ""), "")
        while self._waiting:
            self._open(self._waiting.pop(0))

    def _note(self, path, name, page):
        """Remember an address that a page leads to, once."""
        if name is not None and path not in self._known:
            self._known.add(path)
            self.reached.add(name)
            self.led_by[path] = page
            self._waiting.append((path, name))

    def _open(self, step):
        path, name = step
        kind = name, "?" in path  # a filtered list may be empty where the whole one is not
        if self._opened[kind] >= self.of_a_kind:
            return
        self._opened[kind] += 1
        with transaction.atomic():  # what a page writes on being read changes no page after it
            response = self.client.get(path)
            content = b"".join(response.streaming_content) if response.streaming else response.content
            transaction.set_rollback(True)
        self.met[path] = response.status_code
        for link, linked in links_of(response, content, path):
            self._note(link, linked, path)


def links_of(response, content, page):
    """(path, name) of each page of ours to which this answer to ``page`` leads, once, in their order."""
    links = []
    if response.status_code in {301, 302}:
        links = [response.headers["Location"]]
    elif response.headers.get("Content-Type", "").startswith("text/html"):
        links = LINK.findall(content.decode())
    places = dict(place_of(link, page) for link in links)
    return [(path, name) for path, name in places.items() if name is not None]


def place_of(link, page):
    """The path of a link as it stands on ``page`` with the name of the address, or None for what is not ours."""
    path = HOME.sub("", urldefrag(urljoin(page, unescape(link))).url)
    parts = urlsplit(path)
    name = None if parts.netloc or parts.scheme else name_of(parts.path)
    return path, None if name in LEAVING else name


@cache
def name_of(path):
    """The name of the Persian address, or None for what the portal does not serve itself."""
    with translation.override(settings.LANGUAGE_CODE):
        try:
            return resolve(path).view_name or None
        except Resolver404:
            return None
