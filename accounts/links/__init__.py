"""Signed links that act for a person. No other module of the project makes or checks one."""

from accounts.link_tokens import Claim, PlainLink, read_legacy
from accounts.links.pages import link_view, refusal_page
from accounts.links.personal import Holder, LinkRefusedError, OpenedLink, PersonalLink, Refusal

__all__ = [
    "Claim",
    "Holder",
    "LinkRefusedError",
    "OpenedLink",
    "PersonalLink",
    "PlainLink",
    "Refusal",
    "link_view",
    "read_legacy",
    "refusal_page",
]
