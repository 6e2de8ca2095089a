"""How many purchases left the province, for the home page and a year's page."""

from core import modules
from market.domain.cases.counts import PurchaseCounts, headline_counts


def read_purchases(year: int | None = None) -> PurchaseCounts | None:
    """The published counts of that year, or of the newest year that has any. One query while the module is on."""
    counts = headline_counts(through=year) if modules.allows("urls", "market:case_figures") else None
    return counts if counts and year in (None, counts.year) else None
