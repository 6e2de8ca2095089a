"""Choice labels as exports write them. Other programs read these cells, so rewording a page must not change them."""

from persian.wording import as_released

# The English label on pages: the released one.
RELEASED_LABELS = {
    "Behind schedule": "Behind plan",
    "skills-based": "skill-oriented",
    "an unverified report": "a report that is not verified",
    "revoked": "taken back",
    "cluster stakeholder": "cluster actor",
    "By product or service": "By what was bought",
    "from this province": "of the province",
    "from another province": "of another province",
    "from another country": "of another country",
    "no one: the purchase was cancelled": "nobody: the purchase was cancelled",
    "unknown": "not known",
    "licensed shop": "guild unit (with licence)",
    "awaiting review": "waiting for review",
    "more information requested": "more information asked",
    "enrolled": "has a place",
    "on the waiting list": "on the wait list",
    "offer expired": "offer not taken up in time",
    "no place became available": "no place became free",
    "did not attend": "never came",
    "firm’s account": "firm's desk",
    "admin": "desk",
}


def export_label(label: object) -> str:
    """A lazy label in the active language, with its released wording. Imports accept both wordings."""
    text = as_released(label)
    return RELEASED_LABELS.get(text, text)
