"""Backup encryption, streamed block by block so that memory use stays constant.

scrypt makes the key of each file from the typed one and random salt. AES-256-GCM authenticates every block with its
number and with whether it is the last, so that no block can be changed, moved or cut off undetected.
"""

import io
import os
import sys
from pathlib import Path
from typing import BinaryIO

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.kdf.scrypt import Scrypt

from core.command_name import COMMAND
from core.system import with_variable
from ops.backups import BackupError
from ops.backups.keys import standard_key

MARK = b"cluster-portal sealed 1\n"
BLOCK = 1024 * 1024
SHORTEST_KEY = 16
WORK = 2**15  # of scrypt: 32 MB and a tenth of a second for each guess
SALT = 16  # bytes
PROOF = 16  # bytes
TAG = 16  # bytes
HEADER = len(MARK) + SALT + PROOF  # bytes
TRUNCATED = "The backup is truncated or was modified. Use another one."


def is_sealed(stream: BinaryIO) -> bool:
    """Whether the file has the encryption header. Rewinds it."""
    begins = stream.read(len(MARK))
    stream.seek(0)
    return begins == MARK


def key_for(path: Path, *known: str) -> str:
    """The first known key that fits, otherwise one typed at the terminal; '' for an unencrypted file."""
    try:
        with path.open("rb") as file:
            if not is_sealed(file):
                return ""
            if len(file.read(HEADER)) < HEADER:
                raise BackupError(TRUNCATED)
    except OSError as error:
        raise BackupError(f"{path}: {error.strerror}.") from error
    keys = [key for key in known if key]
    if fitting := next((key for key in keys if opens(path, key)), ""):
        return fitting
    if not sys.stdin.isatty():
        return next(iter(keys), "")  # opening the file says what is wrong
    return ask_key(path)


def ask_key(path: Path) -> str:
    """Asks until the key fits. It is visible, since nobody copies 24 digits from paper blind."""
    prompt = "Backup key, from your paper: "
    try:
        while typed := input(prompt):
            if fitting := fitting_spelling(path, typed):
                return fitting
            prompt = "That key does not open this backup. Type it again, or press Enter to stop: "
    except EOFError:
        pass
    raise BackupError("The backup cannot be opened without its key.")


def fitting_spelling(path: Path, typed: str) -> str:
    """The typed key as it should be stored; empty if it does not open the file."""
    return next((key for key in (standard_key(typed), typed, typed.strip()) if opens(path, key)), "")


def opens(path: Path, typed: str) -> bool:
    """Whether this is an encrypted file, and made with this key."""
    try:
        with path.open("rb") as file:
            header = file.read(HEADER)
    except OSError:
        return False
    return len(header) == HEADER and header.startswith(MARK) and fits(typed, io.BytesIO(header))


def fits(typed: str, file: BinaryIO) -> bool:
    """Whether the file was encrypted with this key."""
    try:
        Opened(file, typed)
    except BackupError:
        return False
    return True


def keys_from(typed: str, salt: bytes) -> tuple[AESGCM, bytes]:
    """The cipher, and a check value that distinguishes a wrong key from a damaged file."""
    made = Scrypt(salt=salt, length=32 + PROOF, n=WORK, r=8, p=1).derive(typed.encode(errors="surrogateescape"))
    return AESGCM(made[:32]), made[32:]


def nonce_of(number: int, *, is_last: bool) -> bytes:
    return number.to_bytes(11, "big") + bytes([is_last])


class Sealing:
    """Encrypts to ``out``. Without ``close()`` the file lacks its final block and is rejected."""

    def __init__(self, out: BinaryIO, typed: str) -> None:
        if len(typed) < SHORTEST_KEY:
            raise BackupError(f"BACKUP_KEY is too short: it needs at least {SHORTEST_KEY} characters.")
        salt = os.urandom(SALT)
        self._out = out
        self._waiting = bytearray()
        self._number = 0
        self._key, proof = keys_from(standard_key(typed), salt)
        self._out.write(MARK + salt + proof)

    def write(self, content: bytes) -> int:
        self._waiting += content
        while len(self._waiting) > BLOCK:
            self._seal(bytes(self._waiting[:BLOCK]), is_last=False)
            del self._waiting[:BLOCK]
        return len(content)

    def close(self) -> None:
        self._seal(bytes(self._waiting), is_last=True)

    def _seal(self, block: bytes, *, is_last: bool) -> None:
        self._out.write(self._key.encrypt(nonce_of(self._number, is_last=is_last), block, None))
        self._number += 1


class Opened:
    """Decrypts what ``Sealing`` wrote, returning only authenticated data."""

    def __init__(self, stream: BinaryIO, typed: str) -> None:
        stream.read(len(MARK))
        salt = stream.read(SALT)
        proof = stream.read(PROOF)
        self._stream = stream
        self._ready = b""
        self._number = 0
        self._key, expected = keys_from(standard_key(typed), salt)
        if proof != expected and standard_key(typed) != typed:  # earlier releases used every key as it was written
            self._key, expected = keys_from(typed, salt)
        if len(proof) == PROOF and proof != expected:
            what = "was made with another key" if typed else "is encrypted"
            command = with_variable("BACKUP_KEY", f"{COMMAND} restore …")
            raise BackupError(f"The backup {what}. Use the BACKUP_KEY that was set when it was made: {command}")
        self._next = stream.read(BLOCK + TAG)

    def read(self, size: int) -> bytes:
        parts = []
        missing = size
        while missing and (self._ready or self._open_next()):
            parts.append(self._ready[:missing])
            self._ready = self._ready[missing:]
            missing -= len(parts[-1])
        return b"".join(parts)

    def _open_next(self) -> bool:
        """Whether there was another block with something in it."""
        if not self._next:
            return False
        block = self._next
        self._next = self._stream.read(BLOCK + TAG)
        try:
            self._ready = self._key.decrypt(nonce_of(self._number, is_last=not self._next), block, None)
        except InvalidTag:
            raise BackupError(TRUNCATED) from None
        self._number += 1
        return bool(self._ready)
