"""The details, consents and status of a merged record. Nothing here is saved."""

from dataclasses import dataclass
from typing import Any

from members.models import Firm

State = Firm.State
LISTS = ("sections", "capabilities")
CONSENT_OF = Firm.SHOWN_BY | {"sections": "shows_sections", "capabilities": "shows_capabilities"}
IDENTITY = ("name", "legal_kind", *Firm.IDENTIFIERS, "language")
FILLED = ("name_en", "city", *Firm.KEPT_FIELDS, *Firm.CONTACTS, "wants_requests")
# The first that either record has is that of the merged one. A merge does not lift a suspension.
PRECEDENCE = (State.SUSPENDED, State.ACTIVE, State.APPLIED, State.MORE_INFORMATION, State.LEFT, State.REJECTED)


@dataclass(frozen=True)
class Details:
    """``withdrawn``: consents that end.

    Either a value comes from a record that did not agree to publish it, or only a record that has ended agreed.
    """

    values: dict[str, Any]
    lists: dict[str, list[Any]]
    withdrawn: list[str]


def merged_details(first: Firm, second: Firm) -> Details:
    """Those of ``first``, with what it lacks from ``second``."""
    values = {name: getattr(first, name) for name in (*IDENTITY, *FILLED, "is_listed", *Firm.CONSENTS)}
    taken = [name for name in FILLED if values[name] in (None, "") and getattr(second, name) not in (None, "")]
    if "name_en" in taken and first.is_listed and not second.is_listed:
        taken.remove("name_en")
    values |= {name: getattr(second, name) for name in taken}
    lists = {}
    for name in LISTS:
        own = list(getattr(first, name).all())
        lists[name] = list(dict.fromkeys([*own, *getattr(second, name).all()]))
        taken += [name] if lists[name] != own else []
    consents = dict.fromkeys(CONSENT_OF[name] for name in taken if name in CONSENT_OF)
    withdrawn = [name for name in consents if values[name] and not (second.is_listed and getattr(second, name))]
    if first.state in (State.LEFT, State.REJECTED) and second.state not in (State.LEFT, State.REJECTED):
        refused = [name for name in ("is_listed", *Firm.CONSENTS) if values[name] and not getattr(second, name)]
        withdrawn = list(dict.fromkeys([*withdrawn, *refused]))
    return Details(values | dict.fromkeys(withdrawn, False), lists, withdrawn)


def merged_state(one: Firm, other: Firm) -> str:
    return next(state for state in PRECEDENCE if state in (one.state, other.state))
