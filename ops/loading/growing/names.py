"""Generate names by combining parts of existing ones."""

from collections.abc import Iterator, Sequence
from random import Random


def mixed(names: Sequence[str], seed: int = 1403) -> Iterator[str]:
    """An endless, deterministic sequence of names."""
    chance = Random(seed)  # noqa: S311  (no secret)
    words = [name.split() for name in names if name.split()]
    while words:
        first, middle, last = (chance.choice(words) for _part in range(3))
        parts = [first[0], *([chance.choice(middle)] if len(middle) > 1 else []), last[-1]]
        yield " ".join(dict.fromkeys(parts))
