"""Filter, store and retrieve saved form input."""

import hashlib
import re
from dataclasses import dataclass
from datetime import datetime
from typing import TYPE_CHECKING

from django.core import signing
from django.core.cache import cache
from django.utils import timezone

from accounts.middleware import at_the_door

if TYPE_CHECKING:
    from django.http import HttpRequest, QueryDict

KEPT_FOR = 24 * 60 * 60  # seconds
LONGEST = 1_000_000  # characters
SENDER = "typed_by"
KEY = "kept_form"
OF_THE_PAGE = {"csrfmiddlewaretoken", SENDER, KEY}
SECRET = re.compile(r"(^|-)(code|otp)$|password", re.IGNORECASE)
WORDS = re.compile(r"\w\s+\w|[^\x00-\x7f]")  # what a person wrote, not a key or a number
MOST_SHOWN = 30


@dataclass(frozen=True)
class KeptForm:
    """``fields``: (name, value) in the order of the page; ``files``: (name, name of the file), never the bytes."""

    key: str
    path: str
    fields: tuple[tuple[str, str], ...]
    files: tuple[tuple[str, str], ...]
    sent_at: datetime

    @property
    def texts(self) -> list[str]:
        """Typed texts by which the user can recognise the form, without button labels."""
        typed = [value for name, value in self.fields if not name.startswith("_")]
        return [value for value in typed if WORDS.search(value)][:MOST_SHOWN]


def sign_sender(user_id: int) -> str:
    return signing.Signer(salt="accounts.kept").sign(str(user_id))


def sender_of(posted: QueryDict) -> int | None:
    """The id of the user for whom the form was rendered; None if absent or forged."""
    try:
        return int(signing.Signer(salt="accounts.kept").unsign(posted.get(SENDER, "")))
    except signing.BadSignature, ValueError:
        return None


def read_form(request: HttpRequest) -> KeptForm | None:
    """The sent form without passwords, codes and files. None for pages of the account, and for what is too long."""
    if at_the_door(request):
        return None
    names = [name for name in request.POST if name not in OF_THE_PAGE and not SECRET.search(name)]
    fields = tuple((name, value) for name in names for value in request.POST.getlist(name))
    if sum(len(name) + len(value) for name, value in fields) > LONGEST:
        return None
    files = tuple((name, file.name or "") for name in request.FILES for file in request.FILES.getlist(name))
    path = request.get_full_path()
    key = hashlib.sha256(repr((path, fields)).encode()).hexdigest()[:32]
    return KeptForm(key, path, fields, files, timezone.now())


def place(user_id: int, key: str) -> str:
    return f"kept-form:{user_id}:{key}"


def keep(form: KeptForm, user_id: int) -> None:
    """Cache the form for a day. Identical input shares one entry."""
    cache.set(place(user_id, form.key), form, KEPT_FOR)
    cache.set(newest_place(user_id), form.key, KEPT_FOR)


def newest_place(user_id: int) -> str:
    return f"newest-kept-form:{user_id}"


def newest(user_id: int) -> str | None:
    """The key of the user's latest pending form, for when they sign in by another route."""
    key = cache.get(newest_place(user_id))
    return key if key and find(user_id, key) else None


def find(user_id: int, key: str) -> KeptForm | None:
    return cache.get(place(user_id, key))


def drop(user_id: int, key: str) -> None:
    cache.delete(place(user_id, key))
