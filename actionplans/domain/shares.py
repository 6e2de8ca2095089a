"""Convert weights written as percentages, fractions or shares of the year to percentages that add up."""

from collections.abc import Iterable, Sequence
from decimal import Decimal

from persian.numbers import largest_remainder

FULL = Decimal(100)


def rounded(weights: Sequence[Decimal]) -> list[Decimal]:
    """With two decimals, so that what summed to 100 before still does."""
    return largest_remainder(weights, 2)


def sum_of(weights: Iterable[Decimal | None]) -> Decimal:
    return sum((weight for weight in weights if weight), Decimal(0))


def equal(count: int) -> list[Decimal]:
    """100 in equal parts."""
    return largest_remainder([FULL / count] * count, 2, total=FULL) if count else []


def of_whole(weights: Sequence[Decimal]) -> list[Decimal]:
    """The same proportions, summing to 100."""
    total = sum_of(weights)
    return largest_remainder([weight * FULL / total for weight in weights], 2, total=FULL) if total else list(weights)


def scaled(weights: Sequence[Decimal], total: Decimal) -> list[Decimal]:
    """The same proportions, summing to ``total``; equal parts if none has a weight."""
    parts = weights if any(weights) else [FULL] * len(weights)
    whole = sum_of(parts)
    return largest_remainder([part * total / whole for part in parts], 2, total=total) if parts else []


def filled(weights: Sequence[Decimal | None]) -> list[Decimal]:
    """Blanks share what the others leave of 100. If nothing is left, each gets 100 divided by the number of all."""
    count = weights.count(None)
    left = FULL - sum_of(weights)
    parts = iter(scaled([FULL] * count, left) if left * 100 >= count else equal(len(weights))[::-1])
    return [next(parts) if weight is None else weight for weight in weights]


def fitted(weights: Sequence[Decimal | None], fixed: Sequence[Decimal] = ()) -> list[Decimal]:
    """``filled``, with the typed weights shrunk in proportion to make room for the blanks. ``fixed`` cannot shrink."""
    shares = filled([*weights, *fixed])[: len(weights)]
    typed = [weight for weight in weights if weight is not None]
    excess = sum_of([*shares, *fixed]) - FULL
    if None not in weights or not 0 < excess < sum_of(typed):
        return shares
    shrunk = iter(scaled(typed, sum_of(typed) - excess))
    return [share if weight is None else next(shrunk) for weight, share in zip(weights, shares, strict=True)]
