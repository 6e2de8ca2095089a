"""Find firms that did not receive their profile confirmation requests."""

import datetime as dt
from collections.abc import Iterable

from members.models import Firm
from post.models import Message

FIRST_LETTER = dt.timedelta(days=31)  # before the term ends
DID_NOT_ARRIVE = {Message.State.WAITING, Message.State.FAILED}


def asked_in_vain(firms: Iterable[Firm]) -> set[int]:
    """Ids of firms whose latest requests all failed, so that nobody knows of the expiry. At most one query.

    Ignores failures that staff have handled, and firms that were never asked.
    """
    terms = {str(firm.pk): str(firm.confirmed_until) for firm in firms}
    if not terms:
        return set()
    earliest = dt.date.fromisoformat(min(terms.values())) - FIRST_LETTER
    letters = Message.objects.filter(key__startswith="firm-confirmation/", created_at__date__gte=earliest)
    letters = letters.exclude(state=Message.State.DROPPED)
    newest: dict[str, tuple[int, bool]] = {}
    for key, state in letters.values_list("key", "state"):
        _kind, firm, _person, term, occasion = key.split("/")
        if terms.get(firm) == term:
            newest[firm] = max(newest.get(firm, (0, False)), (int(occasion), state not in DID_NOT_ARRIVE))
    return {int(firm) for firm, (_occasion, has_arrived) in newest.items() if not has_arrived}
