"""Applications that were closed as duplicates and still have a record of their own."""

from collections.abc import Iterator

from django.db.models import F

from members.domain.checklist import SAME_FIRM, found
from members.models import Firm, FirmReview


def closed_applications() -> Iterator[tuple[Firm, Firm]]:
    """Applications that “Same firm” closed without merging them, each with the firm that it was for."""
    steps = FirmReview.objects.filter(
        act=FirmReview.Act.JOINED, firm__state=Firm.State.REJECTED, round=F("firm__round")
    )
    for step in steps.select_related("firm"):
        codes = [code for code, answer in found(step.checklist, "look_alike").items() if answer == SAME_FIRM]
        firms = [firm for code in (step.note, *codes) if (firm := Firm.objects.surviving(tracking_code=code))]
        if firms := [firm for firm in firms if firm != step.firm]:
            yield step.firm, min(firms, key=lambda firm: firm.state == Firm.State.REJECTED)
