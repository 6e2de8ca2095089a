"""Progress reports and payments in “Recent activity”. A line names the plans, and shows no word of a report."""

import re
from collections.abc import Collection
from functools import partial

from accounts.models import User
from accounts.registries.activity import Record, Topic, register, rows_with
from actionplans.models import ActionPlan, Payment, ProgressEntry, Verification
from core.admin.record_parts import admin_url
from core.governance import gettext_lazy as _

PLAN_KEY = re.compile(r"(?P<year>\d+)/\d+")
REPORT_DAY = re.compile(r"@(?P<day>\d{4}-\d\d-\d\d)#")


def find_plans(keys: Collection[str], user: User) -> dict[str, Record]:
    """The key of a report or payment starts with that of its plan."""
    matches = {key: match for key in keys if (match := PLAN_KEY.match(key))}
    years = {match["year"] for match in matches.values()}
    rows = rows_with(ActionPlan.objects.visible_to(user).select_related("year"), "year__year", years)
    plans = {plan.key: Record(str(plan), admin_url(plan)) for plan in rows}
    return {key: plans[match[0]] for key, match in matches.items() if match[0] in plans}


def find_reports(keys: Collection[str], user: User) -> dict[str, Record]:
    """Without those that were withdrawn, replaced, or undone with their import, which the log records as returned."""
    days = {match["day"] for key in keys if (match := REPORT_DAY.search(key))}
    rows = ProgressEntry.objects.retracted().select_related("activity__plan__year")
    retracted = list(rows_with(rows, "as_of", days))
    retracted_keys = ProgressEntry.objects.natural_keys(retracted).values() if retracted else ()
    return find_plans(set(keys).difference(retracted_keys), user)


def register_topics() -> None:
    reports = partial(
        Topic,
        icon="plans",
        model=ProgressEntry,
        find=find_reports,
        permissions=("actionplans.view_progressentry", "actionplans.view_actionplan"),
        names_author=True,
    )
    payments = partial(
        Topic,
        icon="payment",
        model=Payment,
        find=find_plans,
        permissions=("actionplans.view_payment", "actionplans.view_actionplan"),
        names_author=True,
    )
    register(
        20,
        reports(title=_("Progress reports returned"), icon="undo", new=Verification.Verdict.RETURNED),
        reports(title=_("Progress reports verified"), new=Verification.Verdict.VERIFIED),
        reports(title=_("Progress reports recorded"), new="recorded"),
        payments(title=_("Payments recorded"), new="recorded"),
        payments(title=_("Payments reversed"), icon="undo", new="reversed"),
    )
