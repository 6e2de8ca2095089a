"""Deduplicated file content in Django's default storage.

Storing and removing the same content are mutually exclusive across processes. Otherwise a removal could delete the
bytes of a row that is about to be committed.

Read with ``default_storage.open(row.path)``, which raises FileNotFoundError if the file is gone and StorageError if the
storage is unavailable.
"""

import hashlib
import io
from collections.abc import Iterable, Iterator
from functools import partial
from typing import Any

from django.core.files.base import File
from django.core.files.storage import Storage, default_storage
from django.db import connection, transaction

from filing.models import StoredFile

CONTENT_LOCKS = 32076  # arbitrary namespace for PostgreSQL advisory locks
CHUNK = 1024 * 1024


def hold_content(sha256: str, *, alone: bool) -> None:
    """Lock the content until the transaction ends: shared to store it, exclusive (``alone``) to remove it.

    SQLite has one writer at a time, so it needs no lock.
    """
    if connection.vendor == "postgresql":
        shared = "" if alone else "_shared"
        number = int(sha256[:8], 16) - 2**31  # a signed number of 32 bits
        with connection.cursor() as cursor:
            cursor.execute(f"SELECT pg_advisory_xact_lock{shared}(%s, %s)", [CONTENT_LOCKS, number])


@transaction.atomic
def keep_content(row: StoredFile, chunks: Iterable[bytes]) -> None:
    """Store the bytes before the row, so that a committed row always has its file."""
    hold_content(row.sha256, alone=False)
    keep_bytes(row.path, chunks)
    row.save(force_insert=True)


def keep_bytes(name: str, chunks: Iterable[bytes]) -> None:
    """Write atomically, unless the content is already stored."""
    default_storage.save(name, File(io.BufferedReader(Pieces(chunks), CHUNK), name))


class Pieces(io.RawIOBase):
    """An iterable of chunks as a non-seekable file."""

    def __init__(self, chunks: Iterable[bytes]) -> None:
        self._chunks = iter(chunks)
        self._rest = memoryview(b"")

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        while not self._rest:
            piece = next(self._chunks, None)
            if piece is None:
                return 0
            self._rest = memoryview(piece)
        size = min(len(buffer), len(self._rest))
        buffer[:size] = self._rest[:size]
        self._rest = self._rest[size:]
        return size


def pieces(source: File, size: int = CHUNK) -> Iterator[bytes]:
    """Yield a file in chunks to bound memory, then close it."""
    with source:
        yield from iter(partial(source.read, size), b"")


def names_there(storage: Storage) -> Iterator[str]:
    """The names of all content files, unordered."""
    for folder in listed("files", storage)[0]:
        yield from (f"files/{folder}/{name}" for name in listed(f"files/{folder}", storage)[1])


def listed(folder: str, storage: Storage) -> tuple[list[str], list[str]]:
    """Folders and files in it; none before the first upload."""
    try:
        return storage.listdir(folder)
    except FileNotFoundError:
        return [], []


def sha256_of(name: str) -> str:
    """Hash the bytes currently in storage."""
    digest = hashlib.sha256()
    for piece in pieces(default_storage.open(name)):
        digest.update(piece)
    return digest.hexdigest()


def forget_content(rows: Iterable[StoredFile]) -> None:
    """Remove the content of deleted rows on commit. A failure is logged and leaves the file behind."""
    transaction.on_commit(partial(remove_bytes, list(rows)), robust=True)


def remove_bytes(rows: Iterable[StoredFile]) -> None:
    """Remove the content of deleted rows, unless another row shares it."""
    for row in rows:
        with transaction.atomic():
            hold_content(row.sha256, alone=True)
            if not StoredFile.objects.filter(sha256=row.sha256).exists():
                default_storage.delete(row.path)
