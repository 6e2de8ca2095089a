"""A firm's stored contact, without the addresses of people who have left the firm."""

from collections.abc import Iterable
from dataclasses import dataclass

from members.models import Firm, Representative


@dataclass(frozen=True)
class Contact:
    """``former``: the stored addresses that were left out."""

    name: str
    email: str
    phone: str
    mobile: str
    former: list[str]


def current_contact(firm: Firm, representatives: Iterable[Representative] | None = None) -> Contact:
    """Pass all of the firm's ``representatives``, past and present, if they are loaded. Each leaver costs a query."""
    rows = list(firm.representatives.select_related("user") if representatives is None else representatives)
    current = {row.user for row in rows if row.is_current and row.user.is_active}
    gone = set()
    for user in {row.user for row in rows} - current:
        gone |= {user.email, user.mobile, *user.earlier_addresses.values_list("address", flat=True)}
    gone -= {address for user in current for address in (user.email, user.mobile)}
    email = "" if firm.contact_email in gone else firm.contact_email
    phone, mobile = ("", "") if firm.contact_mobile in gone else (firm.contact_phone, firm.contact_mobile)
    former = [address for address in (firm.contact_phone, firm.contact_email) if address not in ("", email, phone)]
    return Contact(firm.contact_person if email or phone or not former else "", email, phone, mobile, former)
