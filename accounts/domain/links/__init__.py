"""Signed links that act for a person. No other module of the project makes or checks one."""

from accounts.domain.link_tokens import Claim, PlainLink, read_legacy
from accounts.domain.links.personal import Holder, LinkRefusedError, OpenedLink, PersonalLink, Refusal

__all__ = [
    "Claim",
    "Holder",
    "LinkRefusedError",
    "OpenedLink",
    "PersonalLink",
    "PlainLink",
    "Refusal",
    "read_legacy",
]
