"""Capability matching: a capability matches itself, its descendants and its ancestors.

A firm that names only a branch claims all of it. The relation is symmetric.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from typing import Any

from django.db.models import Exists, OuterRef, QuerySet

from members.models import Capability


def relatives(own: QuerySet[Any]) -> set[int]:
    """The keys of capabilities that match one of ``own``: themselves, all below, all above. One query of a small tree.

    ``own``: rows with a ``capability``, such as those of the table that ties capabilities to a firm.
    """
    tree = Capability.objects.annotate(is_own=Exists(own.filter(capability=OuterRef("pk"))))
    parents: dict[int, int | None] = {}
    children: defaultdict[int | None, list[int]] = defaultdict(list)
    keys: list[int] = []
    for key, parent, is_own in tree.values_list("pk", "parent_id", "is_own"):
        parents[key] = parent
        children[parent].append(key)
        keys += [key] if is_own else []
    return {found for key in keys for found in [*line_up(key, parents), *below(key, children)]}


def line_up(key: int | None, parents: Mapping[int, int | None]) -> list[int]:
    """The capability and its ancestors. Stops at a cycle, although forms prevent those."""
    line: list[int] = []
    while key is not None and key not in line:
        line.append(key)
        key = parents.get(key)
    return line


def below(key: int | None, children: Mapping[Any, Iterable[int]]) -> set[int]:
    """Every capability under this one."""
    found: set[int] = set()
    waiting = list(children[key])
    while waiting:
        one = waiting.pop()
        if one not in found:
            found.add(one)
            waiting += children[one]
    return found


def read_tree() -> tuple[dict[int, Capability], dict[int | None, list[int]]]:
    """The capabilities by number, in their order, and the children of each. One query."""
    rows = {row.pk: row for row in Capability.objects.all()}
    children: dict[int | None, list[int]] = {pk: [] for pk in rows} | {None: []}
    for row in rows.values():
        children[row.parent_id].append(row.pk)
    return rows, children


def section_of(key: int, rows: Mapping[int, Capability]) -> int | None:
    """A capability's sector, inherited from its nearest ancestor if unset. ``rows``: all capabilities by id."""
    parents = {pk: row.parent_id for pk, row in rows.items()}
    found = (rows[pk].section_id for pk in line_up(key, parents))
    return next((section for section in found if section), None)


def in_section(section: int, rows: Mapping[int, Capability]) -> list[int]:
    """The capabilities that belong to this sector."""
    return [pk for pk in rows if section_of(pk, rows) == section]
