"""When two names may be one firm's. Imports, the member form and the review of applications share this rule."""

from collections import defaultdict
from collections.abc import Collection, Iterator

from members.models import Firm

SHORTEST_PART = 6  # letters; a shorter name is part of too many others
NAME_FIELDS = ("match_key", "match_key_en", "legal_kind", "national_id", "licence_number")  # what the rule reads


def name_keys(firm: Firm) -> set[str]:
    return {firm.match_key, firm.match_key_en} - {""}


def names_overlap(firm: Firm, other: Firm) -> bool:
    """Whether the names differ only in spelling, or one is part of the other."""
    short, long = sorted([firm.match_key, other.match_key], key=len)
    return bool(name_keys(firm) & name_keys(other)) or (len(short) >= SHORTEST_PART and short in long)


def has_similar_name(firm: Firm, other: Firm) -> bool:
    """Part of a name is enough unless both have numbers. With a producer, the part must be an unnumbered ``other``."""
    if firm.is_producer or other.is_producer:
        part_counts = not other.official_number and other.match_key in firm.match_key
    else:
        part_counts = not (firm.official_number and other.official_number)
    return names_overlap(firm, other) if part_counts else bool(name_keys(firm) & name_keys(other))


def similar_firms(firms: list[Firm], others: list[Firm]) -> Iterator[Iterator[int]]:
    """For each of ``firms``, the positions of the ``others`` with a similar name, without comparing every pair."""
    positions = defaultdict(list)
    related = defaultdict(set)
    for position, other in enumerate(others):
        for key in name_keys(other):
            positions[key].append(position)
    keys = {firm.match_key for firm in firms}
    for part, whole in _parts_within(keys, positions):
        related[part].add(whole)
    for part, whole in _parts_within(positions, keys):
        related[whole].add(part)

    def matches(firm: Firm) -> Iterator[int]:
        for key in sorted(name_keys(firm) | related[firm.match_key]):
            yield from (position for position in positions[key] if has_similar_name(firm, others[position]))

    return map(matches, firms)


def _parts_within(parts: Collection[str], wholes: Collection[str]) -> Iterator[tuple[str, str]]:
    lengths = defaultdict(set)  # of the parts, by their first letters
    for part in parts:
        lengths[part[:SHORTEST_PART]].add(len(part))
    for whole in wholes:
        for start in range(len(whole) - SHORTEST_PART + 1):
            for length in lengths.get(whole[start : start + SHORTEST_PART], ()):
                if (part := whole[start : start + length]) in parts:
                    yield part, whole
