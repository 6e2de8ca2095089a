"""The details, consents and status of a merged record. Nothing here is saved."""

import datetime as dt
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from members.domain.consents import CONSENTS, speaks_for, statements
from members.domain.unverified import unverified_ids
from members.models import Firm

State = Firm.State
LISTS = ("sections", "capabilities")
CONSENT_OF = Firm.SHOWN_BY | {"sections": "shows_sections", "capabilities": "shows_capabilities"}
IDENTITY = ("name", "legal_kind", *Firm.IDENTIFIERS, "language")
FILLED = ("name_en", "city", *Firm.KEPT_FIELDS, *Firm.CONTACTS, "logo", "wants_requests")
IDENTIFICATION = ("legal_kind", *Firm.IDENTIFIERS)  # chosen together, under the first name
CHOSEN = ("name", "legal_kind", *FILLED[:-1], "language")
KEEP = "keep"
DUPLICATE = "duplicate"
BOTH = "both"
ENDED = (State.LEFT, State.REJECTED)
# The first that either record has is that of the merged one. A merge does not lift a suspension.
PRECEDENCE = (State.SUSPENDED, State.ACTIVE, State.APPLIED, State.MORE_INFORMATION, State.LEFT, State.REJECTED)


@dataclass(frozen=True)
class Details:
    """``withdrawn`` and ``granted``: the consents that the retained record loses and gains."""

    values: dict[str, Any]
    lists: dict[str, list[Any]]
    withdrawn: list[str]
    granted: list[str]

    @property
    def consent_changes(self) -> str:
        """What a page sends back to say which changes it showed; '' for none."""
        return " ".join([*(f"-{name}" for name in self.withdrawn), *(f"+{name}" for name in self.granted)])


def choice_key(name: str) -> str:
    return f"detail-{name}"


def value_of(firm: Firm, name: str) -> Any:
    if name == "legal_kind":
        return [getattr(firm, part) or None for part in IDENTIFICATION]
    return set(getattr(firm, name).all()) if name in LISTS else getattr(firm, name) or None


def has_only_number(firm: Firm, other: Firm) -> bool:
    """A producer does not lack a number: as a company, a private person's name could become public."""
    return bool(firm.official_number) and not (other.official_number or other.is_producer)


def default_sides(keep: Firm, duplicate: Firm, *, prefers_duplicate: bool = False) -> dict[str, str]:
    """For each detail on which the duplicate says something else: whose value is used unless staff choose."""
    is_update = duplicate.state == State.APPLIED and speaks_for(duplicate, keep)
    unverified = set() if prefers_duplicate else unverified_ids([keep, duplicate])
    sides = {}
    for name in (*CHOSEN, *LISTS):
        own = value_of(keep, name)
        other = value_of(duplicate, name)
        if own == other:
            continue
        # Anybody may have typed the contact of an unverified application, so even a blank is the safer value.
        is_doubtful = name in Firm.CONTACTS and unverified == {keep.pk}
        if not other and not is_doubtful:
            continue
        if name in LISTS:
            sides[name] = choose_list_side(own, other)
        elif name in Firm.CONTACTS and unverified:
            sides[name] = KEEP if duplicate.pk in unverified else DUPLICATE
        else:
            sides[name] = choose_field_side(name, keep, duplicate, is_rejoining=prefers_duplicate, is_update=is_update)
    return sides


def choose_list_side(own: set[Any], other: set[Any]) -> str:
    """Choose the side that loses no sector or capability."""
    if other.issubset(own):
        return KEEP
    if own.issubset(other):
        return DUPLICATE
    return BOTH


def choose_field_side(name: str, keep: Firm, duplicate: Firm, *, is_rejoining: bool, is_update: bool) -> str:
    """Choose the duplicate's value if it is newer or fills a blank.

    ``is_update`` means that the duplicate is a pending application which the firm itself sent.
    """
    if name == "legal_kind":
        if has_only_number(keep, duplicate):
            return KEEP
        if has_only_number(duplicate, keep):
            return DUPLICATE
    is_newer = is_rejoining or (is_update and name not in ("name", "legal_kind"))
    if is_newer:
        return DUPLICATE
    if name == "name_en" and keep.is_listed and not duplicate.is_listed:
        return KEEP  # it has no consent of its own, so the directory would publish what a hidden record gave
    return KEEP if value_of(keep, name) else DUPLICATE


def merged_details(
    keep: Firm, duplicate: Firm, choices: Mapping[str, str] | None = None, *, prefers_duplicate: bool = False
) -> Details:
    """``choices``: a side by ``choice_key()``. ``prefers_duplicate``: it is a former member's new application."""
    choices = choices or {}
    defaults = default_sides(keep, duplicate, prefers_duplicate=prefers_duplicate)
    sides = {name: choices.get(choice_key(name)) or default for name, default in defaults.items()}
    lists = {name: merge_list(name, keep, duplicate, sides.get(name, KEEP)) for name in LISTS}
    values = merge_fields(keep, duplicate, sides)
    values["wants_requests"] = merge_wants_requests(keep, duplicate, prefers_duplicate=prefers_duplicate)

    consents = merged_consents(keep, duplicate, is_rejoining=prefers_duplicate)
    details = values | lists
    for name, consent in CONSENT_OF.items():
        agreed = find_consenting_records(consent, keep, duplicate, will_be_listed=consents["is_listed"])
        if not is_covered(name, details[name], agreed):
            consents[consent] = False
    becomes_listed = consents["is_listed"] and not keep.is_listed
    if becomes_listed and not duplicate.name_en:
        values["name_en"] = ""  # it has no consent of its own, and only a hidden record gave it

    withdrawn, granted = compare_consents(keep, consents)
    return Details(values | consents, lists, withdrawn, granted)


def merge_list(name: str, keep: Firm, duplicate: Firm, side: str) -> list[Any]:
    own = list(getattr(keep, name).all())
    if side == KEEP:
        return own
    other = list(getattr(duplicate, name).all())
    rows = own + other if side == BOTH else other
    return list(dict.fromkeys(rows))


def merge_fields(keep: Firm, duplicate: Firm, sides: Mapping[str, str]) -> dict[str, Any]:
    values = {name: getattr(keep, name) for name in (*IDENTITY, *FILLED)}
    for name in CHOSEN:
        if sides.get(name) == DUPLICATE:
            fields = IDENTIFICATION if name == "legal_kind" else (name,)
            values |= {field: getattr(duplicate, field) for field in fields}
    return values


def merge_wants_requests(keep: Firm, duplicate: Firm, *, prefers_duplicate: bool) -> bool | None:
    """Return whether the merged firm wants to hear of buyers' requests; None if neither record has answered."""
    has_opted_out = duplicate.wants_requests is False
    has_newer_answer = prefers_duplicate and duplicate.wants_requests is not None
    if keep.wants_requests is None or has_opted_out or has_newer_answer:
        return duplicate.wants_requests
    return keep.wants_requests


def find_consenting_records(consent: str, keep: Firm, duplicate: Firm, *, will_be_listed: bool) -> list[Firm]:
    """Return the records whose values may be shown under this consent."""
    records = []
    # A hidden record may have its boxes ticked, but listing the merged firm must not publish its values.
    becomes_listed = will_be_listed and not keep.is_listed
    if getattr(keep, consent) and not becomes_listed:
        records.append(keep)
    if getattr(duplicate, consent) and duplicate.is_listed:
        records.append(duplicate)
    return records


def compare_consents(firm: Firm, consents: Mapping[str, bool]) -> tuple[list[str], list[str]]:
    """Return the names of the consents that the firm would lose, and of those that it would gain."""
    withdrawn = [name for name in CONSENTS if getattr(firm, name) and not consents[name]]
    granted = [name for name in CONSENTS if consents[name] and not getattr(firm, name)]
    return withdrawn, granted


def is_covered(name: str, value: Any, agreed: list[Firm]) -> bool:
    """Whether all of the value comes from records that agreed to publish it."""
    if name in LISTS:
        return set(value) <= {row for firm in agreed for row in value_of(firm, name)}
    return not value or any(getattr(firm, name) == value for firm in agreed)


def merged_consents(keep: Firm, duplicate: Firm, *, is_rejoining: bool) -> dict[str, bool]:
    """A newer refusal always wins, and only the firm itself widens its consent."""
    own = statements(keep)
    other = statements(duplicate)
    has_lapsed = keep.state in ENDED and duplicate.state not in ENDED
    may_widen = is_rejoining or (duplicate.state not in ENDED and speaks_for(duplicate, keep))
    consents = {}
    for name in CONSENTS:
        if own[name].is_given:
            consents[name] = other[name].is_given or not (has_lapsed or other[name].overrides(own[name]))
        else:
            consents[name] = may_widen and other[name].is_given and not own[name].overrides(other[name])
    return consents


def merged_joining_date(one: Firm, other: Firm) -> dt.date | None:
    return min(filter(None, [one.active_since, other.active_since]), default=None)


def merged_state(one: Firm, other: Firm) -> str:
    return next(state for state in PRECEDENCE if state in (one.state, other.state))
