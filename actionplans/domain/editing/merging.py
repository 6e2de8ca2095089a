"""A three-way merge for two people who edit one plan at the same time."""

from actionplans.domain.amendments.snapshots import PLAN, REMOVED, Change, Row, Snapshot, id_of
from actionplans.domain.editing.workspace import PROPOSE


def merge_edits(opened: Snapshot, typed: Snapshot, latest: Snapshot) -> tuple[Snapshot, list[Change]]:
    """Apply what the user changed in ``opened`` to ``latest``, so that a colleague's other changes stay.

    Also returns the values that both changed, with the colleague's as ``before`` and the user's as ``after``.
    """
    merged = {key: dict(row) for key, row in latest.items()}
    conflicts = []
    for key, row in typed.items():
        was = opened.get(key)
        if was is None:
            merged[key] = row
            continue
        theirs = latest.get(key)
        mine = {name: value for name, value in row.items() if value != was.get(name)}
        both_removed_it = theirs is None and row.get(REMOVED)
        if not mine or both_removed_it:
            continue
        # A row that a pending amendment adds is known only by its position, which a colleague's edit can shift.
        is_positional = key != PLAN and id_of(key) is None
        may_be_another_row = is_positional and theirs not in (was, row)
        if theirs is None or may_be_another_row:
            merged[key.replace(":", ":lost")] = row  # shown again as a new row, so that nothing typed is lost
            conflicts.append(Change(key, "", None, row, row))
        else:
            merged[key] |= mine
            conflicts += find_conflicts(key, was, theirs, mine)
    return merged, conflicts


def find_conflicts(key: str, was: Row, theirs: Row, mine: Row) -> list[Change]:
    """Compare two edits of one row. ``theirs`` is the whole row, and ``mine`` only the values that the user changed."""
    changed = {name for name in was.keys() | theirs.keys() if was.get(name) != theirs.get(name)}
    removes_edited_row = mine.get(REMOVED) and changed - {REMOVED}
    if removes_edited_row:
        return [] if theirs.get(REMOVED) else [Change(key, "", theirs, None, theirs)]
    edits_removed_row = theirs.get(REMOVED) and REMOVED in changed and not mine.get(REMOVED)
    if edits_removed_row:
        return [Change(key, "", None, was | mine, theirs)]
    names = [name for name in mine if name in changed - {REMOVED, PROPOSE} and mine[name] != theirs[name]]
    return [Change(key, name, theirs[name], mine[name], theirs) for name in names]
