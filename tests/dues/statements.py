"""Files of payments. The member owes 300 for 1403 and 400 for 1404; amounts are in thousands."""

from dues.models import Payment
from filing.models import ImportBatch

DAY = "1404/01/20"
LIST, ROW = "نام عضو|تاریخ|", f"کارون|{DAY}|"
BANK = "تاریخ تراکنش|شرح سند|بستانکار|بدهکار"


def written(wizard):
    """The year and amount of each new payment."""
    wizard.write()
    rows = Payment.objects.filter(pk__in=ImportBatch.objects.first().created).order_by("pk")
    return [(row.charge and row.charge.schedule.year, row.amount // 1000) for row in rows]


def selected(wizard):
    return wizard.selected


def told(wizard, section="skipped"):
    return " ".join(wizard.items(section))
