"""Whether anybody at a firm got the letters that ask whether its profile is still right."""

import datetime as dt
from collections.abc import Iterable

from members.models import Firm
from post.models import Message

FIRST_LETTER = dt.timedelta(days=31)  # before the term ends
DID_NOT_ARRIVE = {Message.State.WAITING, Message.State.FAILED}


def asked_in_vain(firms: Iterable[Firm]) -> set[int]:
    """The keys of those whose newest letters all stand among the messages that did not arrive. One query, or none.

    Nobody there knows that the profile ends. A message that staff have seen to counts no more; nor does a firm that was
    never written to.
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
