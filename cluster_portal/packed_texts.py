"""The translations of a web process, in one piece of memory that reading does not write to.

Python writes into each text that it looks up, and the kernel then gives the process its own copy of the 4 kB around
it. Thousands of translations lie far apart, so a few hundred of them cost each process a megabyte, and all of them two.
"""

import gettext
import json
from array import array
from bisect import bisect_left
from collections.abc import Iterator, Mapping
from itertools import accumulate
from typing import Any

from django.conf import settings
from django.utils.translation.trans_real import translation

Key = str | tuple[str, int]  # the English words; of a plural, with the number of its form


class PackedTexts(Mapping[Key, str]):
    """A catalogue that unpacks a text when it is first asked for."""

    def __init__(self, texts: Mapping[Key, str]) -> None:
        keys = sorted(texts, key=hash)
        pairs = [json.dumps([key, texts[key]], ensure_ascii=False).encode() for key in keys]
        self.hashes = array("q", map(hash, keys))
        self.places = array("q", accumulate(map(len, pairs), initial=0))
        self.packed = b"".join(pairs)
        self.used: dict[Key, str] = {}

    def get(self, key: Key, default: Any = None) -> Any:
        if key in self.used:
            return self.used[key]
        wanted = hash(key)
        number = bisect_left(self.hashes, wanted)
        while number < len(self.hashes) and self.hashes[number] == wanted:
            found, text = self.pair(number)
            if found == key:
                return self.used.setdefault(found, text)
            number += 1
        return default

    def pair(self, number: int) -> tuple[Key, str]:
        key, text = json.loads(self.packed[self.places[number] : self.places[number + 1]])
        return (key if isinstance(key, str) else tuple(key)), text

    def __getitem__(self, key: Key) -> str:
        text = self.get(key)
        if text is None:
            raise KeyError(key)
        return text

    def __iter__(self) -> Iterator[Key]:
        return (self.pair(number)[0] for number in range(len(self)))

    def __len__(self) -> int:
        return len(self.hashes)


def pack_texts() -> None:
    """Ours are the first of Django's catalogues."""
    persian: Any = translation(settings.LANGUAGE_CODE)
    catalogues = persian._catalog._catalogs  # noqa: SLF001  (Django has no public way to its catalogues)
    catalogues[0] = PackedTexts(catalogues[0])
    # Python keeps each catalogue that it has read, and has no public way to let go of one.
    gettext._translations.clear()  # type: ignore[attr-defined]  # noqa: SLF001  (private, so not in the stubs)
