"""The subject of a proposal: the plans, money, people and other linked items that its adoption acts on.

Each app that registers an effect (``council.registries.effects``) also registers a subject under the same name. The
council can then show, store, compare and move what a proposal acts on without knowing those apps.
"""

from council.registries.subjects.display import Change, ShownFact, ShownItem, changes, display, require_unchanged
from council.registries.subjects.registry import (
    Snapshot,
    fingerprint,
    for_minutes,
    has_links,
    has_lost_links,
    hold,
    move,
    move_item,
    reconstructed,
    register,
    registered,
    repeats_changes,
    require_links,
    require_unlocked,
    snapshot,
    under_ballot,
)
from council.registries.subjects.values import (
    Difference,
    Fact,
    Item,
    ShownDifference,
    choice,
    day,
    flag,
    money,
    number,
    percent,
    text,
)

__all__ = [
    "Change",
    "Difference",
    "Fact",
    "Item",
    "ShownDifference",
    "ShownFact",
    "ShownItem",
    "Snapshot",
    "changes",
    "choice",
    "day",
    "display",
    "fingerprint",
    "flag",
    "for_minutes",
    "has_links",
    "has_lost_links",
    "hold",
    "money",
    "move",
    "move_item",
    "number",
    "percent",
    "reconstructed",
    "register",
    "registered",
    "repeats_changes",
    "require_links",
    "require_unchanged",
    "require_unlocked",
    "snapshot",
    "text",
    "under_ballot",
]
