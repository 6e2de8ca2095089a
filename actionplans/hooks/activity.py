"""Progress reports and payments in “Recent activity”. A line names the plans, and shows no word of a report."""

import re
from collections.abc import Collection
from functools import partial

from django.db.models import Exists, OuterRef, Q

from accounts.models import User
from accounts.registries.activity import Record, Topic, register, rows_with
from actionplans.models import ActionPlan, Payment, ProgressEntry, Verification
from actionplans.services.payments import count_keys
from core.admin.record_parts import admin_url
from core.governance import gettext_lazy as _

RETURNED = Verification.Verdict.RETURNED
VERIFIED = Verification.Verdict.VERIFIED
PLAN_KEY = re.compile(r"(?P<year>\d+)/\d+")
REPORT_DAY = re.compile(r"@(?P<day>\d{4}-\d\d-\d\d)#")


def find_plans(keys: Collection[str], user: User) -> dict[str, Record]:
    """The key of a report or payment starts with that of its plan."""
    matches = {key: match for key in keys if (match := PLAN_KEY.match(key))}
    years = {match["year"] for match in matches.values()}
    rows = rows_with(ActionPlan.objects.visible_to(user).select_related("year"), "year__year", years)
    plans = {plan.key: Record(str(plan), admin_url(plan)) for plan in rows}
    return {key: plans[match[0]] for key, match in matches.items() if match[0] in plans}


def find_reports(keys: Collection[str], user: User, *, changed_to: str = "") -> dict[str, Record]:
    """Without those that were withdrawn, replaced, or undone with their import, which the log records as returned.

    With ``changed_to``, also without those on which the supervisor has since given that other verdict.
    """
    days = {match["day"] for key in keys if (match := REPORT_DAY.search(key))}
    reports = ProgressEntry.objects.with_verdict().select_related("activity__plan__year")
    is_void = reports.retracted_condition()
    if changed_to:
        other_verdicts = Verification.objects.filter(entry=OuterRef("pk")).exclude(verdict=changed_to)
        is_void |= Q(Exists(other_verdicts), verdict=changed_to)
    void = list(rows_with(reports.filter(is_void), "as_of", days))
    void_keys = ProgressEntry.objects.natural_keys(void).values() if void else ()
    return find_plans(set(keys).difference(void_keys), user)


def find_payments(keys: Collection[str], user: User) -> dict[str, Record]:
    """Without those that were reversed."""
    reversed_rows = list(Payment.objects.filter(reversal__isnull=False).select_related("funding__plan__year"))
    key_by_pk = count_keys({payment.funding for payment in reversed_rows})
    return find_plans(set(keys).difference(key_by_pk[payment.pk] for payment in reversed_rows), user)


def register_topics() -> None:
    reports = partial(
        Topic,
        icon="plans",
        model=ProgressEntry,
        permissions=("actionplans.view_progressentry", "actionplans.view_actionplan"),
        names_author=True,
    )
    payments = partial(
        Topic,
        icon="payment",
        model=Payment,
        permissions=("actionplans.view_payment", "actionplans.view_actionplan"),
        names_author=True,
    )
    register(
        20,
        reports(
            title=_("Progress reports returned"),
            icon="undo",
            new=RETURNED,
            find=partial(find_reports, changed_to=VERIFIED),
        ),
        reports(title=_("Progress reports verified"), new=VERIFIED, find=partial(find_reports, changed_to=RETURNED)),
        reports(title=_("Progress reports recorded"), new="recorded", find=find_reports),
        payments(title=_("Payments recorded"), new="recorded", find=find_payments),
        payments(title=_("Payments reversed"), icon="undo", new="reversed", find=find_plans),
    )
