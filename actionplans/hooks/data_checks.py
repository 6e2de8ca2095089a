"""Records that faults of release 0.2.0 may have damaged, where only staff can tell what is right."""

import datetime as dt
from collections.abc import Iterator
from typing import Any

from django.db.models import Exists, OuterRef, Q, Subquery
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext_lazy

from actionplans.domain.indicators.next_indicators import next_start
from actionplans.models import ActionPlan, Activity, Indicator, PlanProposal
from actionplans.models.undecided import undecided
from actionplans.services.baselines import WORDS
from core.governance import gettext as _
from council.models import Decision, ProgramYear
from filing.data_checks import DataCheck, Finding, register
from filing.models import StateChange, ValueCorrection
from persian.digits import localised
from persian.direction import join_path
from persian.numbers import number, rial

EDIT = "actionplans.change_actionplan"


def plan_finding(key: object, plan: Any, problem: str, url: str = "", action: str = "") -> Finding:
    url = url or reverse("admin:actionplans_actionplan_change", args=[plan.pk])
    place = join_path(localised(plan.year.year), plan)
    return Finding(str(key), f"{place}: {problem}", url, action or _("Open the plan"))


def copied_twice() -> Iterator[Finding]:
    twins = ActionPlan.objects.filter(year=OuterRef("year"), title=OuterRef("title"), pk__lt=OuterRef("pk"))
    for plan in ActionPlan.objects.filter(Exists(twins)).select_related("year"):
        yield plan_finding(
            plan.pk, plan, _("The year has another plan with this title. It may have been copied twice.")
        )


def wrong_starts() -> Iterator[Finding]:
    """Copies of 0.2.0 name no source. They have its title, and start at one of its readings."""
    rows = Indicator.objects.filter(copied_from=None).select_related("plan__year")
    earlier = Indicator.objects.filter(
        title=OuterRef("title"),
        plan__year__year__lt=OuterRef("plan__year__year"),
        readings__as_of=OuterRef("baseline_on"),
        readings__value=OuterRef("baseline_value"),
    ).order_by("-plan__year__year", "pk")
    copies = rows.filter(Exists(earlier), plan__is_sample=False).exclude(plan__year__state=ProgramYear.State.CLOSED)
    with_source: Any = copies.annotate(source=Subquery(earlier.values("pk")[:1]))
    for row in with_source:
        right, _day = next_start(Indicator.objects.select_related("plan__year").get(pk=row.source))
        if right != row.baseline_value:
            text = _(
                "“%(indicator)s” starts at %(start)s. Based on last year’s verified figures, it should start at "
                "%(right)s."
            )
            words = {"indicator": row, "start": number(row.baseline_value), "right": number(right)}
            yield plan_finding(row.pk, row.plan, text % words)


def sent_at(decision: Any) -> dt.datetime:
    """When its ballot was sent, by the audit log; without an entry, the end of that day."""
    entries = StateChange.objects.filter(model="council.decision", new="sent by mail", at__date=decision.ballot.sent_on)
    moment = entries.filter(object_key=f"proposal/{decision.pk}").values_list("at", flat=True).first()
    return moment or dt.datetime.combine(decision.ballot.sent_on, dt.time.max, timezone.get_default_timezone())


def changed_during_ballots() -> Iterator[Finding]:
    """Ballots that stored no subject are from 0.2.0, which did not lock what they acted on."""
    unlocked = Decision.objects.adopted().filter(ballot__isnull=False, ballot__subject__isnull=True)
    for decision in unlocked.select_related("ballot"):
        sent = sent_at(decision)
        reference = localised(decision.number)
        for pledge in decision.fundings.approved().select_related("plan__year"):
            then = pledge.history.filter(history_date__lte=sent).order_by("history_date", "history_id").last()
            if then and then.pledged != pledge.pledged:
                text = _("The vote was on %(sent)s, but decision %(number)s approved %(approved)s.")
                words = {"sent": rial(then.pledged), "approved": rial(pledge.pledged), "number": reference}
                yield plan_finding(f"pledge/{pledge.pk}", pledge.plan, text % words)
        during = Q(history_date__gt=sent, history_date__lt=decision.recorded_at)
        for plan in decision.approved_plans.select_related("year"):
            versions = [plan.history, *(model.history.filter(plan_id=plan.pk) for model in (Activity, Indicator))]
            if any(rows.filter(during).exists() for rows in versions):
                text = _("The plan was edited while the council was voting on decision %(number)s. See its history.")
                yield plan_finding(f"plan/{plan.pk}", plan, text % {"number": reference})


def lost_corrections() -> Iterator[Finding]:
    """The former text of the last correction is back, and no amendment in force has asked for it."""
    rows = ValueCorrection.objects.filter(model="actionplans.actionplan", field__in=WORDS).order_by("pk")
    last = {(row.row_id, row.field): row for row in rows}
    revoked = PlanProposal.objects.filter(plan=OuterRef("pk"), decision__revocation__isnull=False)
    plans = ActionPlan.objects.filter(Exists(revoked), pk__in={pk for pk, _field in last}).select_related("year")
    for plan in plans:
        for name in WORDS:
            correction = last.get((plan.pk, name))
            if correction and getattr(plan, name) == correction.former:
                text = _("Revoking a decision restored “%(former)s”, which had been corrected to “%(value)s”.")
                yield plan_finding(correction.pk, plan, text % {"former": correction.former, "value": correction.value})


def stranded() -> Iterator[Finding]:
    """Proposed, but on no proposal that the council can still vote on or take up again from its agenda."""
    open_ = PlanProposal.objects.filter(undecided() | Q(decision__state=Decision.State.DEFERRED), plan=OuterRef("pk"))
    rows = ActionPlan.objects.filter(~Exists(open_), state=ActionPlan.State.PROPOSED)
    for plan in rows.exclude(year__state=ProgramYear.State.CLOSED).select_related("year"):
        yield plan_finding(
            plan.pk,
            plan,
            _("The proposal for this plan was not adopted. Propose the plan again, or return it to draft."),
        )


def weightless() -> Iterator[Finding]:
    rows = ActionPlan.objects.approved().filter(weight=0, stopped_by=None)
    for plan in rows.exclude(year__state=ProgramYear.State.CLOSED).select_related("year"):
        text = _("Its weight is 0, so it does not count towards the year’s progress. Edit the plan to give it one.")
        yield plan_finding(plan.pk, plan, text)


def register_checks() -> None:
    for name, title, find in (
        ("copied_twice", gettext_lazy("Plans that may have been copied twice"), copied_twice),
        ("weightless", gettext_lazy("Approved plans with a weight of 0"), weightless),
        ("wrong_starts", gettext_lazy("Indicators with the wrong starting value"), wrong_starts),
        ("changed_during_ballots", gettext_lazy("Plans and budgets changed during a vote"), changed_during_ballots),
        ("lost_corrections", gettext_lazy("Corrections undone by a revocation"), lost_corrections),
        ("stranded", gettext_lazy("Proposed plans with no pending decision"), stranded),
    ):
        register(DataCheck(f"plans.{name}", title, EDIT, find))
