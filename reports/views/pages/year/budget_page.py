"""A year's budget in whole rials, by plan and by funder on one scale."""

from typing import Any

from django.utils.html import format_html
from django.utils.translation import gettext as _

from actionplans.domain.budget.money import Sums
from actionplans.domain.budget.support_words import advance_notes, in_kind_note
from actionplans.models import Funding
from core.charts.bars import meter
from persian.numbers import DASH, rial, rial_in_words, with_percent_sign
from reports.domain.reading.reading import YearRows
from reports.domain.unrecorded_years import is_unrecorded
from reports.domain.wording.addresses import Addresses
from reports.domain.wording.words import Words
from reports.registries.year_notices import workbooks_of_day
from reports.views.pages.money import paid_of_budget, share
from reports.views.pages.year.year_budget import Share, by_funder, by_plan

Block = dict[str, Any]


def money_context(rows: YearRows) -> Block:
    """The context of ``reports/year_money_page.html``. No query."""
    words = Words(year=rows.year.year)
    addresses = Addresses(rows.year, rows.day)
    money = year_money(rows, addresses, words) if rows.money else None
    return {
        "room": "progress",
        "year": words.year_name(rows.year.year),
        "sample": money is not None and money["sample"],
        "money": money,
        "is_unrecorded": not rows.progress.approved_count and is_unrecorded(rows.year),
        "csv_url": addresses.money_csv(),
        "workbooks": workbooks_of_day(rows.year, rows.day, words),
    }


def year_money(rows: YearRows, addresses: Addresses, words: Words) -> Block:
    total = Sums.of(rows.money)
    plans = by_plan(rows, addresses, words)
    funders = by_funder(rows, words)
    scale = max(max(one.sums.approved, one.sums.paid) for one in plans + funders)
    row = paid_row if total.paid else approved_row

    def ranked(shares: list[Share]) -> list[Block]:
        largest_first = sorted(shares, key=lambda one: -one.sums.approved)
        return [{"name": numbered(one), "url": one.url} | row(one.sums, scale, words) for one in largest_first]

    return {
        "day": words.day(rows.money_day),
        "is_of_today": rows.money_is_of_today,
        "has_payments": bool(total.paid),
        "answer": paid_of_budget(total, words),
        "total": exact_total(total, words),
        "kinds": paid_by_kind(total) if total.paid_cash and total.paid_in_kind else [],
        "only_kind": only_kind(total),
        "plans": ranked(plans),
        "funders": ranked(funders),
        "sample": any(line.funding.plan.is_sample for line in rows.money),
    }


def numbered(one: Share) -> str:
    return format_html("{}. {}", one.number, one.name) if one.number else one.name


def paid_share(sums: Sums, words: Words) -> str:
    return str(with_percent_sign(share(sums, words))) if sums.paid and sums.approved else ""


def exact_total(total: Sums, words: Words) -> str:
    """“6,710,000,000 of 11,250,000,000 rials (59.6%)”, or the approved amount where no payment is recorded."""
    if not total.paid:
        return str(rial(total.approved))
    if not total.approved:
        return str(rial(total.paid))
    amounts = _("%(share)s of %(weight)s") % {"share": words.figure(total.paid), "weight": rial(total.approved)}
    percentage = paid_share(total, words)
    return f"{amounts} ({percentage})" if percentage else amounts


def paid_by_kind(total: Sums) -> list[Block]:
    """A key figure for cash and one for in kind."""
    paid = [(Funding.Kind.CASH, total.paid_cash), (Funding.Kind.IN_KIND, total.paid_in_kind)]
    return [
        {"anchor": f"paid-{kind}", "figure": rial_in_words(amount), "title": kind.label, "notes": [rial(amount)]}
        for kind, amount in paid
    ]


def only_kind(total: Sums) -> str:
    if total.paid_cash and not total.paid_in_kind:
        return _("All payments were in cash.")
    return _("All payments were in kind.") if total.paid_in_kind and not total.paid_cash else ""


def paid_row(sums: Sums, scale: int, words: Words) -> Block:
    """A row of ``reports/ranked.html``. Without a recorded payment it does not say that nothing was paid."""
    amounts = {"share": words.figure(sums.paid), "weight": words.figure(sums.approved)}
    note = _("%(share)s of %(weight)s") if sums.paid else _("%(weight)s approved; no payments recorded")
    of_budget = note % amounts if sums.approved else amounts["share"]
    facts = [of_budget, in_kind_note(sums, words.figure)]
    return {
        "value": paid_share(sums, words) or DASH,
        "bar": meter(sums.paid, scale=scale, track=sums.approved),
        "note": ". ".join([_("; ").join(filter(None, facts)), *advance_notes(sums, words.figure)]),
    }


def approved_row(sums: Sums, scale: int, words: Words) -> Block:
    """The same for a year without any recorded payment."""
    return {"value": words.figure(sums.approved), "bar": meter(None, scale=scale, track=sums.approved)}
