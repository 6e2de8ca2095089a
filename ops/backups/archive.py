"""The backup archive format: a tar of the settings, the uploads and the database, ending with a manifest.

It is written and read from front to back, so that it may be larger than the memory and may be sealed with a key.
"""

import hashlib
import io
import json
import os
import tarfile
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, BinaryIO, cast

from ops.backups import BackupError
from ops.backups.encryption import Opened, Sealing, is_sealed
from ops.backups.folders import private_file

PORTAL = "cluster-portal"
SETTINGS = "settings.env"
MANIFEST = "manifest.json"
UPLOADS = "files/"
MANIFEST_HASH = "manifest.sha256"
CHUNK = 1024 * 1024
DAMAGED = "The backup is truncated or was modified. Use another one."
FOREIGN = "This file is not a portal backup."


class Hashing:
    """An open file that counts and hashes what is read from it."""

    def __init__(self, stream: Any) -> None:
        self._stream = stream
        self._digest = hashlib.sha256()

    def read(self, size: int = CHUNK) -> bytes:
        try:
            content = self._stream.read(size)
        except tarfile.ReadError as error:
            raise BackupError(DAMAGED) from error
        self._digest.update(content)
        return content

    def __iter__(self) -> Iterator[bytes]:
        return iter(self.read, b"")

    def hexdigest(self) -> str:
        """The hash of the whole file, after reading any remainder."""
        for _chunk in self:
            pass
        return self._digest.hexdigest()


class Archive:
    """A backup that is being written. ``hashes`` has every part that the manifest will name."""

    def __init__(self, out: Any) -> None:
        self.hashes: dict[str, str] = {}
        self._tar = tarfile.open(fileobj=out, mode="w|", bufsize=CHUNK)  # noqa: SIM115  (closed by written())

    def add(self, name: str, stream: BinaryIO, size: int | None = None) -> None:
        """An open file as it is now: one that shrinks meanwhile is an error."""
        info = tarfile.TarInfo(name)
        info.size = os.fstat(stream.fileno()).st_size if size is None else size
        info.mode = 0o600
        info.mtime = int(time.time())
        hashing = Hashing(stream)
        self._tar.addfile(info, cast(BinaryIO, hashing))
        self._tar.members.clear()  # type: ignore[attr-defined]  # else memory grows with every part
        self.hashes[name] = hashing.hexdigest()

    def add_text(self, name: str, text: str) -> None:
        content = text.encode()
        self.add(name, io.BytesIO(content), len(content))

    def end(self, facts: Mapping[str, Any]) -> None:
        """Write the manifest and close the archive."""
        manifest = {"portal": PORTAL, **facts, "sha256": self.hashes}
        self.add_text(MANIFEST, json.dumps(manifest, ensure_ascii=False, indent=1))
        self.add_text(MANIFEST_HASH, self.hashes[MANIFEST])
        self._tar.close()

    def give_up(self) -> None:
        """Close an unfinished archive, ignoring errors."""
        with suppress(OSError):
            self._tar.close()


@contextmanager
def written(path: Path, key: str) -> Iterator[Archive]:
    """A new archive at ``path``; whole once the block has ended."""
    with private_file(path) as file:
        out = Sealing(file, key) if key else file
        archive = Archive(out)
        try:
            yield archive
        except BaseException:
            archive.give_up()
            raise
        if isinstance(out, Sealing):
            out.close()


def parts(path: Path, key: str) -> Iterator[tuple[str, Hashing]]:
    """Name and content of each part in turn; a part has to be read before the next one."""
    is_begun = False
    with path.open("rb") as file:
        stream = Opened(file, key) if is_sealed(file) else file
        try:
            with tarfile.open(fileobj=cast(BinaryIO, stream), mode="r|", bufsize=CHUNK) as tar:
                for info in tar:
                    is_begun = True
                    tar.members.clear()  # type: ignore[attr-defined]
                    yield info.name, Hashing(tar.extractfile(info) or io.BytesIO())
        except tarfile.ReadError as error:
            raise BackupError(DAMAGED if is_begun else FOREIGN) from error


def settings_in(path: Path, key: str) -> str:
    """The text of the settings, which are the first part."""
    name, content = next(parts(path, key), ("", Hashing(io.BytesIO())))
    if name != SETTINGS:
        raise BackupError(FOREIGN)
    return b"".join(content).decode()


def verified_settings(path: Path, key: str) -> str:
    """The text of the settings, if it has the manifest's hash. Reads the whole file, and needs no free space."""
    found = {name: b"".join(content) for name, content in parts(path, key) if name in (SETTINGS, MANIFEST)}
    try:
        is_intact = json.loads(found[MANIFEST])["sha256"][SETTINGS] == hashlib.sha256(found[SETTINGS]).hexdigest()
    except (KeyError, ValueError) as error:
        raise BackupError(DAMAGED) from error
    if not is_intact:
        raise BackupError(DAMAGED)
    return found[SETTINGS].decode()


def checked(path: Path, key: str, folder: Path) -> dict[str, Any]:
    """Verify all hashes and return the manifest. Extracts everything but the uploads into ``folder``."""
    found: dict[str, str] = {}
    for name, content in parts(path, key):
        if not found and name != SETTINGS:
            raise BackupError(FOREIGN)
        if not name.startswith(UPLOADS):
            with (folder / Path(name).name).open("wb") as out:
                out.writelines(content)
        found[name] = content.hexdigest()
    if MANIFEST_HASH not in found or (folder / MANIFEST_HASH).read_text(errors="replace") != found.get(MANIFEST):
        raise BackupError(DAMAGED)
    manifest: dict[str, Any] = json.loads((folder / MANIFEST).read_bytes())
    if manifest.get("portal") != PORTAL:
        raise BackupError(FOREIGN)
    if any(found.get(name) != sha256 for name, sha256 in manifest["sha256"].items()):
        raise BackupError(DAMAGED)
    return manifest
