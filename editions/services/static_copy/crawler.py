"""Write the static copy: follow the links from the home page, then rewrite them for the files that were found.

Pages wait for the second pass in a temporary archive, so memory holds one at a time, and the names of the others.
"""

import datetime as dt
import hashlib
import posixpath
import re
import shutil
import stat
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from tempfile import TemporaryFile
from typing import IO
from urllib.parse import urlsplit
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from django.template.loader import render_to_string

from core import static_copy
from council.models import Cluster
from editions.services.static_copy import links
from editions.services.static_copy.fetching import Resource, Visitor
from editions.services.static_copy.file_names import PAGE, STYLE_SHEET, file_name
from filing.file_types import TYPES

HOME = "/"
ENGLISH_PREFIX = re.compile("^/en(?=/)")
NOTE = "README.txt"
FILE_MODE = stat.S_IFREG | 0o644
UNIX = 3  # the ZIP format's code for a system whose modes the entries carry
IIS_TYPES = [  # older releases of IIS serve no file with these extensions
    (".woff2", "font/woff2"),
    (".svg", "image/svg+xml"),
    (".json", "application/json"),
    *((extension, TYPES[extension]) for extension in (".odt", ".ods", ".odp")),
]
Progress = Callable[[int, int], None]


@dataclass(frozen=True)
class Summary:
    """``missing``: pages link to them, but the portal does not find them, such as an upload that left the disk."""

    pages: int
    missing: list[str]


def write_copy(out: IO[bytes], *, day: dt.date, report: Progress = lambda _done, _total: None) -> Summary:
    """Write the ZIP. ``report(done, total)`` counts the URLs found so far. Raises ValidationError if a page fails."""
    snapshot = static_copy.Snapshot(day, Cluster.objects.select_related("host_institution").first())
    with (
        TemporaryFile() as spool_file,
        ZipFile(spool_file, "w", ZIP_DEFLATED) as spool,
        ZipFile(out, "w") as archive,
        static_copy.rendering(snapshot),
    ):
        crawler = Crawler(archive, spool, day)
        crawler.fetch_all(report)
        crawler.write_texts()
        crawler.write_note()
    return Summary(sum(name.endswith(PAGE) for name in crawler.texts.values()), sorted(crawler.missing))


class Crawler:
    def __init__(self, archive: ZipFile, spool: ZipFile, day: dt.date) -> None:
        self.archive = archive
        self.spool = spool
        self.day = day
        self.visitor = Visitor()
        self.queue = deque([HOME])
        self.seen = {HOME}
        self.texts: dict[str, str] = {}  # the names of pages and style sheets, by URL
        self.files: dict[str, links.Link] = {}  # all others, by URL
        self.names_by_content: dict[tuple[str, str], str] = {}
        self.missing: set[str] = set()

    def fetch_all(self, report: Progress) -> None:
        done = 0
        while self.queue:
            url = self.queue.popleft()
            with self.visitor.open(url) as resource:
                if resource is None:
                    self.missing.add(ENGLISH_PREFIX.sub("", url))
                else:
                    self.store(url, resource)
            done += 1
            report(done, done + len(self.queue))

    def store(self, url: str, resource: Resource) -> None:
        name = file_name(url, resource.content_type)
        if not name.endswith((PAGE, STYLE_SHEET)):
            self.files[url] = links.Link(self.write_once(name, resource.content), resource.download_name)
            return
        text = resource.content.read().decode()
        self.texts[url] = name
        self.spool.writestr(name, text)
        find_links = links.page_links if name.endswith(PAGE) else links.style_links
        for target in find_links(text):
            self.enqueue(links.portal_url(url, target))

    def enqueue(self, url: str | None) -> None:
        if url is None or url in self.seen:
            return
        self.seen.add(url)
        if static_copy.is_copied(url):
            self.queue.append(url)

    def write_once(self, name: str, content: IO[bytes]) -> str:
        """The name of the file that has these bytes."""
        key = (hashlib.file_digest(content, "sha256").hexdigest(), posixpath.splitext(name)[1])  # type: ignore[call-overload]  # it reads any binary file
        if key not in self.names_by_content:
            self.names_by_content[key] = name
            content.seek(0)
            with self.create(name) as file:
                shutil.copyfileobj(content, file)
        return self.names_by_content[key]

    def write_texts(self) -> None:
        for url, name in self.texts.items():
            rewrite = links.rewrite_page if name.endswith(PAGE) else links.rewrite_style_sheet
            with self.create(name) as file:
                file.write(rewrite(self.spool.read(name).decode(), partial(self.relink, url)).encode())

    def relink(self, base: str, target: str) -> links.Link | None:
        """The link from the page ``base``; None if the copy lacks its target."""
        url = links.portal_url(base, target)
        if url is None:
            return links.Link(target)
        found = links.Link(self.texts[url]) if url in self.texts else self.files.get(url)
        if found is None:
            return None
        relative = posixpath.relpath(f"/{found.url}", posixpath.dirname(f"/{self.texts[base]}"))
        fragment = urlsplit(target).fragment
        return links.Link(f"{relative}#{fragment}" if fragment else relative, found.download_name)

    def write_note(self) -> None:
        """With a byte order mark and Windows line ends, so that any Notepad shows its Persian."""
        note = render_to_string("editions/static_copy_note.txt", {"day": self.day, "iis_types": IIS_TYPES})
        with self.create(NOTE) as file:
            file.write(note.replace("\n", "\r\n").encode("utf-8-sig"))

    def create(self, name: str) -> IO[bytes]:
        entry = ZipInfo(name, (self.day.year, self.day.month, self.day.day, 0, 0, 0))
        entry.compress_type = ZIP_DEFLATED
        entry.create_system = UNIX
        entry.external_attr = FILE_MODE << 16
        return self.archive.open(entry, "w")
