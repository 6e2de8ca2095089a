"""How much the sales of the same firms changed from one year to the next, if that can be shown safely. No queries.

Only the percentage is published, never the two sums. It still is an equation about the firms' amounts, so it is checked
together with every total and table row of both years and with the percentages of the years around them.
"""

from collections.abc import Mapping
from decimal import Decimal
from fractions import Fraction

from members.domain.surveys.disclosure import Comparison, Surveys, reveals_a_firm
from members.domain.surveys.suppression import LEAST_TOTAL
from persian.numbers import rounded_percent


def safe_change(
    year: int, place: int, surveys: Surveys, final: Mapping[int, dict[int, int]], published: Mapping[int, Decimal]
) -> Decimal | None:
    """The change in percent from the year before; None if it is about too few firms or would expose one.

    ``final``: by year and firm, the amount at ``place`` that the last snapshot counts, unless a later correction never
    entered it. ``published``: the changes that are already public, by their later year.
    """
    before, after = final[year - 1], final[year]
    both = before.keys() & after.keys()
    if any(sum(bool(amounts[firm]) for firm in both) < LEAST_TOTAL for amounts in (before, after)):
        return None
    old, new = (sum(amounts[firm] for firm in both) for amounts in (before, after))
    change = Decimal(rounded_percent(Fraction(100 * (new - old), old)))
    comparisons = [
        Comparison(
            year=at,
            later=surveys[at].snapshot.number,
            earlier=surveys[at - 1].snapshot.number,
            firms=final[at].keys() & final[at - 1].keys(),
            factor=1 + Fraction(percent) / 100,
        )
        for at, percent in {**published, year: change}.items()
    ]
    return None if reveals_a_firm(surveys, year, comparisons, [place]) else change
