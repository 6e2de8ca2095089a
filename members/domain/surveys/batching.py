"""Which changes may enter a public figure together, so that two publications never differ by a single source."""

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable

from members.domain.surveys.suppression import LEAST_TOTAL

LEAST_CHANGED = LEAST_TOTAL


def releasable[Change](
    changes: Iterable[Change],
    *,
    cells: Callable[[Change], Iterable[Hashable]],
    source: Callable[[Change], Hashable],
    least: int = LEAST_CHANGED,
) -> list[Change]:
    """The largest batch in which every figure that moves is moved by at least ``least`` different sources.

    ``cells`` names the public figures that a change would move, ``source`` the firm or person it is about. The other
    changes wait for a later batch.
    """
    batch = [(change, frozenset(cells(change)), source(change)) for change in changes]
    while True:
        sources: dict[Hashable, set[Hashable]] = defaultdict(set)
        for _change, moved, origin in batch:
            for cell in moved:
                sources[cell].add(origin)
        unsafe = {cell for cell, origins in sources.items() if len(origins) < least}
        if not unsafe:
            return [change for change, moved, _origin in batch if moved]
        batch = [entry for entry in batch if entry[1].isdisjoint(unsafe)]
