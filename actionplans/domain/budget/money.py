"""Sums of money, in whole rials, read in a fixed number of queries: of a plan, of a year, of an institution.

Every reader gets the same lines: those in force on the day. A sum of a day takes the decisions adopted and the payments
made up to that day, as they are known today: what was reversed since counts nowhere.
"""

from dataclasses import dataclass, replace

from django.db.models import Q, Sum

from actionplans.domain.budget.line_history import allocate_paid, find_advances, join_parts, line_key
from actionplans.domain.budget.reductions import amount_on, reductions_of
from actionplans.domain.progress.figures import default_day
from actionplans.models import Funding, Payment
from core.cache.view_cache import shared_between_pages
from core.db.related import attach
from persian.jalali import today

YEAR_COLUMNS = [  # the sum of the payments groups by every column that is read
    *(field.name for field in Funding._meta.concrete_fields),
    "plan__number", "plan__title", "plan__title_en", "plan__is_sample", "decision__number", "decision__adopted_on",
]  # fmt: skip


def recorded_paid(rials: int | None) -> int | None:
    """Return a sum of payments for display: None if there is no payment, because an office need not record them.

    Every payment is positive, so only an empty sum is 0.
    """
    return rials or None


@dataclass(frozen=True)
class Sums:
    """Rials of several commitments; ``cash`` and ``in_kind`` are parts of ``paid``.

    ``approved`` is the budget. ``pledged`` adds up the original pledges, whatever was cut since.
    """

    pledged: int = 0
    approved: int = 0
    paid: int = 0
    paid_cash: int = 0
    paid_in_kind: int = 0

    @classmethod
    def of(cls, lines):
        lines = list(lines)
        in_kind = sum(line.paid for line in lines if line.funding.kind == Funding.Kind.IN_KIND)
        paid = sum(line.paid for line in lines)
        return cls(
            pledged=sum(line.pledged for line in lines),
            approved=sum(line.approved for line in lines),
            paid=paid,
            paid_cash=paid - in_kind,
            paid_in_kind=in_kind,
        )


@dataclass(frozen=True)
class Line:
    """One budget line on one day.

    ``lowered_by``: the decisions that had lowered the approved amount by that day.
    """

    funding: Funding
    pledged: int
    approved: int
    paid: int
    lowered_by: tuple = ()
    is_pending: bool = False


def day_of_money(year, day):
    """The day up to which the page of ``day`` counts money: payments still come in after the year's last day."""
    return today() if day == default_day(year) else day


def funding_lines(fundings, *, user, day):
    """The budget lines in force on a day, in the order of the rows. One query."""
    return lines_of(seen_fundings(fundings, user, day), user, day)


def seen_fundings(fundings, user, day):
    """With the rows that were approved after the day, because they may hold its payments."""
    return (
        fundings.visible_to(user)
        .approved()
        .with_paid(upto=day)
        .annotate(paid_ever=Sum("payments__amount", filter=Q(payments__reversal__isnull=True), default=0))
        .select_related("institution", "decision")
    )


def lines_of(rows, user, day, reductions=None):
    reductions = reductions_of(rows) if reductions is None else reductions
    paid = allocate_paid(rows, day)
    return [replace(line_on(row, day, reductions.get(row.pk, ())), paid=paid[row.pk]) for row in rows if row.pk in paid]


def line_on(funding, day, reductions=()):
    return Line(
        funding=funding,
        pledged=funding.pledged,
        approved=amount_on(funding.approved, reductions, day),
        paid=funding.paid,
        lowered_by=tuple(one.decision for one in reductions if one.decision.adopted_on <= day),
    )


def pending_money(year, *, user, day, plan=None):
    """Rials that await approval now. 0 without a query for the public, and on the page of an earlier day."""
    if day != default_day(year) or year.state == year.State.CLOSED or not user.has_perm("actionplans.view_funding"):
        return 0
    rows = plan.fundings if plan else Funding.objects.filter(plan__year=year)
    return rows.pending().aggregate(total=Sum("pledged"))["total"] or 0


def pending_lines(year, *, user, day):
    """For officers, the pledges that awaited approval on a day. An undated pledge belongs to no earlier day."""
    if not user.has_perm("actionplans.view_funding"):
        return []
    until, rows = day_of_money(year, day), Funding.objects.filter(plan__year=year)
    rows = rows.pending() | rows.approved().filter(decision__adopted_on__gt=until)
    undated = Q(pledged_on=None) if until >= today() else Q()
    rows = rows.filter(Q(pledged_on__lte=until) | undated).select_related("plan", "institution")
    return [Line(funding=row, pledged=row.pledged, approved=0, paid=0, is_pending=True) for row in rows]


def running_payments(payments):
    """Payments in the order of their days, each with ``running``: the sum of what counts up to it."""
    total, rows = 0, sorted(payments, key=lambda payment: (payment.paid_on, payment.amount, payment.pk))
    for payment in rows:
        payment.is_reversed = hasattr(payment, "reversal")
        total += 0 if payment.is_reversed else payment.amount
        payment.running = total
    return rows


def plan_money(plan, *, user, day):
    """(lines, payments with ``running`` and ``is_advance``) of a plan up to the page's day. Two queries."""
    until = day_of_money(plan.year, day)
    fundings = [row for row in fundings_of(user, plan.year_id, until) if row.plan_id == plan.pk]
    reductions = reductions_of(fundings)
    lines = lines_of(fundings, user, until, reductions)
    in_force = {line_key(line.funding) for line in lines}
    payments = Payment.objects.visible_to(user).filter(funding__plan=plan, paid_on__lte=until)
    payments = attach(payments.select_related("reversal"), "funding", fundings)
    payments = join_parts(payment for payment in payments if line_key(payment.funding) in in_force)
    advances = find_advances(payments, fundings, reductions)
    for payment in payments:
        payment.is_advance = payment.pk in advances
    return lines, running_payments(payments)


def year_money(year, *, user, day):
    """The lines of a year, by plan and institution. One query."""
    until = day_of_money(year, day)
    return lines_of(fundings_of(user, year.pk, until), user, until)


@shared_between_pages
def fundings_of(user, year, day):
    fundings = Funding.objects.filter(plan__year=year).order_by("plan__number", "pk").select_related("plan")
    return list(seen_fundings(fundings, user, day).only(*YEAR_COLUMNS))


def institution_money(institution, *, user):
    """What an institution pledged and paid up to today, newest year first. One query."""
    fundings = institution.fundings.select_related("plan__year").order_by("-plan__year__year", "plan__number", "pk")
    return funding_lines(fundings, user=user, day=today())


def grouped(lines, key):
    """The lines in groups of the same key, in the order in which each is met first: [(key, lines)]."""
    groups = {}
    for line in lines:
        groups.setdefault(key(line), []).append(line)
    return list(groups.items())
