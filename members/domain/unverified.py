"""Applications that came without a code, because the portal could send none.

Anybody may have typed their contact details. Staff confirm them by admitting the firm; until then they get no message.
"""

from collections.abc import Iterable

from members.models import Firm, FirmReview

REASON = "contact not verified"  # stored with the application's history entry


def unverified_ids(firms: Iterable[Firm]) -> set[int]:
    """One query, and none if all of them are or were members."""
    applicants = [firm.pk for firm in firms if firm.active_since is None]
    applications = FirmReview.objects.filter(firm__in=applicants, act=FirmReview.Act.APPLIED, by=None)
    return {firm for firm, reasons in applications.values_list("firm", "reasons") if REASON in reasons}


def has_unverified_contact(firm: Firm) -> bool:
    return bool(unverified_ids([firm]))
