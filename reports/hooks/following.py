"""News of plans and sectors for their followers."""

import datetime as dt
from collections.abc import Collection, Iterable, Mapping

from django.db.models import F, OuterRef, Q, Subquery
from django.urls import reverse
from django.utils import timezone
from django.utils.dateparse import parse_date
from django.utils.translation import gettext as _

from actionplans.domain.progress.figures import plan_progress
from actionplans.models import ActionPlan, PlanProposal, ProgressEntry, Verification
from council.domain.addresses import absolute
from council.models import Decision, Section
from filing.models import StateChange
from notices.hooks.offers import news_of_sections
from notices.registries.subjects import Named, News, Subject
from persian.direction import reference
from persian.jalali import format_day, year_name
from reports.views.feeds import NOBODY, decided, verified, with_verdict

Moment = dt.datetime
Act = PlanProposal.Act
State = ActionPlan.State


# Plans -------------------------------------------------------------------------
def find_plans(keys: Collection[str]) -> dict[str, ActionPlan]:
    """By ``1403-3``, those that everybody may see. One query."""
    condition = Q(pk__in=[])
    for key in keys:
        year, _dash, number = key.partition("-")
        if f"{year}{number}".isascii() and year.isdecimal() and number.isdecimal() and len(key) < 10:
            condition |= Q(year__year=year, number=number)
    plans = ActionPlan.objects.visible_to(NOBODY).filter(condition).select_related("year")
    return {key_of(plan): plan for plan in plans}


def key_of(plan: ActionPlan) -> str:
    return f"{plan.year.year}-{plan.number}"


def names_of_plans(keys: Collection[str]) -> Mapping[str, Named]:
    found = {}
    for key, plan in find_plans(keys).items():
        words = {"plan": plan, "year": year_name(plan.year.year)}
        page = reverse("reports:plan_detail", args=[plan.year.year, plan.number])
        found[key] = Named(_("Action plan %(plan)s (%(year)s)") % words, page)
    return found


def news_of_plans(keys: Collection[str], since: Moment, until: Moment) -> Mapping[str, list[News]]:
    """Verified reports, decisions that approve, amend or stop a plan, and its end. Seven queries at most."""
    rows = find_plans(keys)
    plans = {plan.pk: key for key, plan in rows.items()}
    found: dict[str, list[News]] = {key: [] for key in rows}
    parts = [
        ends(rows, since, until),
        decisions(plans, since, until),
        reports(plans, since, until),
        returns(plans, since, until),
    ]
    for key, news in sorted((pair for part in parts for pair in part), key=lambda pair: pair[1].at, reverse=True):
        found[key].append(news)
    return found


def reports(plans: Mapping[int, str], since: Moment, until: Moment) -> Iterable[tuple[str, News]]:
    """Reports whose newest verdict is «verified» and was given in this time."""
    verdicts = Verification.objects.filter(at__gt=since, at__lte=until, entry__activity__plan__in=plans)
    entries = ProgressEntry.objects.visible_to(NOBODY).filter(pk__in=verdicts.values("entry"))
    for entry in with_verdict(entries).filter(verified_at__gt=since, verified_at__lte=until):
        item = verified(entry)
        yield plans[entry.activity.plan_id], News(item["at"], item["title"], item["text"], item["link"])


def returns(plans: Mapping[int, str], since: Moment, until: Moment) -> Iterable[tuple[str, News]]:
    """Reports that stood verified before this time, so that subscribers were told of them, and no longer count."""
    verdicts = Verification.objects.filter(entry=OuterRef("entry")).order_by("-pk")
    rows = Verification.objects.filter(at__gt=since, at__lte=until, entry__activity__plan__in=plans).alias(
        before=Subquery(verdicts.filter(at__lte=since).values("verdict")[:1]),
        newest=Subquery(verdicts.filter(at__lte=until).values("pk")[:1]),
    )
    returned = rows.filter(verdict=Verification.Verdict.RETURNED, before=Verification.Verdict.VERIFIED, newest=F("pk"))
    for row in returned.select_related("entry__activity__plan__year"):
        plan = row.subject.plan
        page = absolute("reports:plan_detail", plan.year.year, plan.number)
        yield plans[plan.pk], News(row.at, _("A verified report no longer counts"), str(row.subject), page)


def decisions(plans: Mapping[int, str], since: Moment, until: Moment) -> Iterable[tuple[str, News]]:
    """Adopted ones; a confidential one once everybody may read it."""
    adopted = Decision.objects.visible_to(NOBODY).adopted().filter(paper_minutes=None)
    is_new = Q(recorded_at__gt=since) | Q(confidential_until__gte=timezone.localdate(since) - dt.timedelta(days=1))
    rows = PlanProposal.objects.filter(plan__in=plans, decision__in=adopted.filter(is_new)).select_related("decision")
    titles = {
        Act.APPROVE: _("Decision %(number)s approved the plan"),
        Act.AMEND: _("Decision %(number)s changed the plan"),
        Act.STOP: _("Decision %(number)s stopped the plan"),
    }
    for row in rows.order_by("-decision__recorded_at", "-pk"):
        item = decided(row.decision)
        if not row.decision.is_confidential and since < item["at"] <= until:
            title = titles[Act(row.act)] % {"number": reference(row.decision.number)}
            stops_on = parse_date(row.payload.get("stopped_on", ""))
            if stops_on and stops_on > row.decision.adopted_on:
                words = {"number": reference(row.decision.number), "day": format_day(stops_on)}
                title = _("Decision %(number)s stops the plan from %(day)s") % words
            yield plans[row.plan_id], News(item["at"], title, item["text"], item["link"])


def ends(plans: Mapping[str, ActionPlan], since: Moment, until: Moment) -> Iterable[tuple[str, News]]:
    """News from the audit log of plans that ended with their year or were reopened."""
    by_key = {
        plan.key: (key, plan)
        for key, plan in plans.items()
        if plan.state in (State.COMPLETED, State.CLOSED) or plan.year.is_reopened
    }
    lines = StateChange.objects.filter(model=ActionPlan._meta.label_lower, object_key__in=by_key)
    titles = {
        State.COMPLETED: _("The plan was completed"),
        State.CLOSED: _("The year ended with part of the plan unfinished"),
        State.RUNNING: _("The year was reopened for corrections"),
    }
    for line in lines.filter(at__gt=since, at__lte=until).order_by("-pk"):
        key, plan = by_key[line.object_key]
        if line.new == plan.state and line.new in titles and line.old in titles:
            page = absolute("reports:plan_detail", plan.year.year, plan.number)
            title = titles[State(line.new)]
            if line.new != State.RUNNING and is_completion_unconfirmed(plan):
                title = _("The year ended, and the plan’s latest reports await verification")
            yield key, News(line.at, title, str(plan), page)


def is_completion_unconfirmed(plan: ActionPlan) -> bool:
    """Whether it is complete by only one of its verified and latest figures. Its state follows the verified one."""
    figures = plan_progress(plan, day=plan.year.end).figures
    return figures is not None and (figures.verified == 100) != (figures.latest == 100)


PLANS = Subject(names=names_of_plans, news=news_of_plans, offered=list)


# Sectors ---------------------------------------------------------------------
def names_of_sections(keys: Collection[str]) -> Mapping[str, Named]:
    orders = [key for key in keys if key.isascii() and key.isdecimal() and len(key) < 5]
    return {
        str(row.order): Named(
            _("Sector: %(section)s") % {"section": row}, reverse("reports:section_detail", args=[row.order])
        )
        for row in Section.objects.filter(order__in=orders)
    }


def news_by_section(keys: Collection[str], since: Moment, until: Moment) -> Mapping[str, list[News]]:
    """New requests, courses and jobs of each sector. Nine queries at most."""
    orders: dict[int | None, str] = {pk: str(order) for pk, order in Section.objects.values_list("pk", "order")}
    found: dict[str, list[News]] = {key: [] for key in keys}
    for section, news in news_of_sections(since, until):
        if (key := orders.get(section, "")) in found:
            found[key].append(news)
    return found


SECTIONS = Subject(
    names=names_of_sections,
    news=news_by_section,
    offered=lambda: [str(order) for order in Section.objects.values_list("order", flat=True)],
)
