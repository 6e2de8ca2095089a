"""The details, consents and status of a merged record. Nothing here is saved."""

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
    sides = {}
    unverified = set() if prefers_duplicate else unverified_ids([keep, duplicate])
    for name in (*CHOSEN, *LISTS):
        own = value_of(keep, name)
        other = value_of(duplicate, name)
        is_doubtful = name in Firm.CONTACTS and unverified == {keep.pk}  # then even a blank is the safer value
        if own == other or not (other or is_doubtful):
            continue
        if name in LISTS:
            sides[name] = BOTH if own - other and other - own else DUPLICATE if other - own else KEEP
        elif name == "legal_kind" and has_only_number(keep, duplicate):
            sides[name] = KEEP
        elif name == "legal_kind" and has_only_number(duplicate, keep):
            sides[name] = DUPLICATE
        elif name in Firm.CONTACTS and unverified:
            sides[name] = KEEP if duplicate.pk in unverified else DUPLICATE
        elif name == "name_en" and keep.is_listed and not duplicate.is_listed and not (prefers_duplicate or is_update):
            sides[name] = KEEP
        else:
            is_newer = prefers_duplicate or (is_update and name not in ("name", "legal_kind"))
            sides[name] = DUPLICATE if is_newer or not own else KEEP
    return sides


def merged_details(
    keep: Firm, duplicate: Firm, choices: Mapping[str, str] | None = None, *, prefers_duplicate: bool = False
) -> Details:
    """``choices``: a side by ``choice_key()``. ``prefers_duplicate``: it is a former member's new application."""
    values = {name: getattr(keep, name) for name in (*IDENTITY, *FILLED)}
    lists = {name: list(getattr(keep, name).all()) for name in LISTS}
    for name, default in default_sides(keep, duplicate, prefers_duplicate=prefers_duplicate).items():
        side = (choices or {}).get(choice_key(name)) or default
        if name in LISTS and side != KEEP:
            own = lists[name] if side == BOTH else []
            lists[name] = list(dict.fromkeys([*own, *getattr(duplicate, name).all()]))
        elif side == DUPLICATE:
            values |= {part: getattr(duplicate, part) for part in (IDENTIFICATION if name == "legal_kind" else [name])}
    if keep.wants_requests is None or duplicate.wants_requests in ((True, False) if prefers_duplicate else (False,)):
        values["wants_requests"] = duplicate.wants_requests
    consents = merged_consents(keep, duplicate, is_rejoining=prefers_duplicate)
    for name, consent in CONSENT_OF.items():
        agreed = [keep] if getattr(keep, consent) and (keep.is_listed or not consents["is_listed"]) else []
        agreed += [duplicate] if duplicate.is_listed and getattr(duplicate, consent) else []
        if not is_covered(name, (values | lists)[name], agreed):
            consents[consent] = False
    if consents["is_listed"] and not keep.is_listed and not duplicate.name_en:
        values["name_en"] = ""  # it has no consent of its own, and only a hidden record gave it
    withdrawn = [name for name in CONSENTS if getattr(keep, name) and not consents[name]]
    granted = [name for name in CONSENTS if consents[name] and not getattr(keep, name)]
    return Details(values | consents, lists, withdrawn, granted)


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


def merged_state(one: Firm, other: Firm) -> str:
    return next(state for state in PRECEDENCE if state in (one.state, other.state))
