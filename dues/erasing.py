"""Erasing an individual producer's bank receipts. Payments are append-only, so they stay."""

from django.db.models import F

from dues.importing.remembered import forget_payers
from dues.models import Receipt
from filing.made import remove_made
from filing.models import StoredFile
from members.models import Firm


def erase_receipts(records: list[Firm]) -> None:
    """A receipt shows its payer's name and account number."""
    receipts = Receipt.objects.filter(charge__firm__in=records)
    files = list(StoredFile.objects.filter(pk__in=receipts.values("file")))
    receipts.update(file=None, reference="", reason="", row_version=F("row_version") + 1)
    remove_made(files)
    forget_payers(records)
