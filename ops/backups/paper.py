"""When somebody last typed the backup key correctly from its paper."""

import datetime as dt
import os
from functools import lru_cache
from pathlib import Path

from django.utils import timezone

from ops.backups.encryption import SALT, keys_from
from ops.backups.keys import standard_key
from ops.backups.results import read_record, record, remove_record

CHECKED = "key_paper"
CHECK_EVERY = dt.timedelta(days=365)
SLACK = dt.timedelta(days=1)  # of the clock


def record_paper_check(key: str, folder: Path | None = None) -> None:
    """``folder`` is that of the backups, for setup, which runs without the portal's settings."""
    salt = os.urandom(SALT).hex()
    record(CHECKED, [timezone.now().timestamp(), salt, fingerprint(key, salt)], folder)


def forget_paper_check() -> None:
    remove_record(CHECKED)


def is_paper_check_due(key: str) -> bool:
    """Also for a key that was never typed back, such as one that was changed by hand."""
    values = read_record(CHECKED)
    if not values:
        return True
    seconds, salt, checked = values
    age = timezone.now() - dt.datetime.fromtimestamp(seconds, dt.UTC)
    is_recent = -SLACK < age < CHECK_EVERY
    return not is_recent or checked != fingerprint(key, salt)


@lru_cache(maxsize=4)
def fingerprint(key: str, salt: str) -> str:
    """As slow to guess from as a backup is. Cached, because it takes a tenth of a second."""
    _cipher, proof = keys_from(standard_key(key), bytes.fromhex(salt))
    return proof.hex()
