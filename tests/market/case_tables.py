"""A small year of purchases whose sums are easy to check."""

from persian.jalali import to_gregorian
from tests.market import build_cases

# filer, branch, quarter, hundreds of rials, reasons; the buyer goes with the filer
OUTSIDE = [
    (0, "software", 2, 1, ["surplus-cost"]),
    (1, "software", 2, 2, ["surplus-cost"]),
    (2, "software", 2, 3, ["surplus-cost", "guarantee"]),
    (3, "software", 3, 4, ["surplus-cost"]),
    (4, "software", 3, 5, ["guarantee", "price"]),
    (0, "hardware", 3, 6, ["surplus-cost"]),
    (1, "hardware", 2, 7, ["guarantee"]),
    (2, "network", 3, 8, ["price"]),
    (3, "network", 3, 9, ["price"]),
    (4, "network", 2, 10, ["surplus-cost"]),
]


def write(firms, branches, lines=OUTSIDE, extra=None, local=(0, 1, 2), year=1403, **fields):
    """The cases of a table such as above, and purchases of 50 rials that stayed here, of the filers in ``local``."""
    made = []
    for place, (filer, branch, quarter, hundreds, reasons) in enumerate(lines):
        values = {"winner": "other_province"} | fields
        row = build_cases.row(
            firm=firms[filer], buyer_name=f"اداره {filer}", category=branches[branch], amount=100 * hundreds,
            decided_on=to_gregorian(year, 3 * quarter, 1), reasons=[*reasons, *(extra or {}).get(place, [])], **values,
        )  # fmt: skip
        made.append(row)
    for filer in local:
        build_cases.row(
            firm=firms[filer], buyer_name=f"اداره {filer}", category=branches["software"], amount=50, winner="local",
            reasons=[], decided_on=to_gregorian(year, 5, 1),
        )  # fmt: skip
    return made


def rows(document, table):
    """``{key: (cases, amount)}``; None for a hidden cell."""
    return {
        row["key"]: None if row.get("hidden") else (row["cases"], row["amount"]) for row in document["tables"][table]
    }
