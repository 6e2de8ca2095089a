"""Repair values that did not follow their source.

Baselines, stops and the approval of years get the corrected date of their decision. Activities of closed years are
marked as left over according to today's verdicts.
"""

from django.db import migrations
from django.db.models import Max, Q


def corrected_dates(apps):
    """Each decision whose date was corrected, with its former dates and the last correction."""
    rows = apps.get_model("filing", "ValueCorrection").objects.filter(model="council.decision", field="adopted_on")
    decisions = apps.get_model("council", "Decision").objects.filter(revocation__isnull=True, adopted_on__isnull=False)
    for decision in decisions.filter(pk__in=rows.values("row_id")).order_by("pk"):
        corrections = list(rows.filter(row_id=decision.pk).order_by("pk"))
        yield decision, {row.former for row in corrections} - {decision.adopted_on.isoformat()}, corrections[-1]


def follow_decisions(apps, _schema_editor):
    baselines, plans = (apps.get_model("actionplans", name).objects for name in ("Baseline", "ActionPlan"))
    moved = {}  # by year: its old and new dates
    for decision, former, correction in corrected_dates(apps):
        day = decision.adopted_on
        for baseline in baselines.filter(decision=decision, in_force_on__in=former).select_related("plan__year"):
            year = baseline.plan.year
            apps.get_model("filing", "ValueCorrection").objects.create(
                model="actionplans.baseline",
                object_key=f"{year.year}/{baseline.plan.number}/b{baseline.version}",
                row_id=baseline.pk,
                field="in_force_on",
                former=baseline.in_force_on.isoformat(),
                value=day.isoformat(),
                reason=correction.reason,
                by_id=correction.by_id,
            )
            baselines.filter(pk=baseline.pk).update(in_force_on=day)
            moved.setdefault(year, set()).add((baseline.in_force_on, day))
        named = decision.plan_proposals.filter(payload__has_key="stopped_on").values("plan")
        stopped = plans.filter(stopped_by=decision, stopped_on__in=former).exclude(pk__in=named)
        stopped.filter(year__start__lte=day, year__end__gte=day).update(stopped_on=day)
    for year, changes in moved.items():
        follow_approval(year, changes, baselines)


def follow_approval(year, changes, baselines):
    approved = year.approved_on
    days = [new for old, new in changes if approved and (old == approved or old < approved < new)]
    if days:
        holding = baselines.filter(plan__year=year, decision__revocation__isnull=True)
        earlier = holding.filter(in_force_on__lte=approved).aggregate(day=Max("in_force_on"))["day"]
        year.approved_on = max([*days, earlier or days[0]])
        year.save(update_fields=["approved_on"])


def standing(activity, last_day):
    """The newest figure that was not returned: the supervisor's if there is one."""
    for entry in activity.entries.filter(as_of__lte=last_day).order_by("-as_of", "-pk"):
        verdict = entry.verifications.order_by("-pk").first()
        if verdict is None or verdict.verdict == "verified":
            return (verdict or entry).percent
    return 0


def settle_leftovers(apps, _schema_editor):
    plans, activities = (apps.get_model("actionplans", name).objects for name in ("ActionPlan", "Activity"))
    closings = apps.get_model("filing", "StateChange").objects.filter(model="council.programyear", new="closed")
    for plan in plans.filter(year__state="closed", state__in=["closed", "completed"]).select_related("year"):
        baselines = apps.get_model("actionplans", "Baseline").objects.filter(decision__revocation__isnull=True)
        newest = baselines.filter(plan=plan).order_by("-version").first()
        closed_at = closings.filter(object_key=str(plan.year.year)).aggregate(at=Max("at"))["at"]
        if newest is None or closed_at is None:
            continue
        since = Q(entries__recorded_at__gt=closed_at) | Q(entries__verifications__at__gt=closed_at)
        for activity in activities.filter(since, plan=plan, baseline_rows__baseline=newest).distinct():
            is_finished = standing(activity, plan.year.end) >= 100
            if is_finished == bool(activity.after_year):
                activities.filter(pk=activity.pk).update(after_year="" if is_finished else "goes_on")


class Migration(migrations.Migration):
    dependencies = [("actionplans", "0017_copies_and_corrected_dates"), ("council", "0022_contact_of_the_sample")]

    operations = [
        migrations.RunPython(follow_decisions, migrations.RunPython.noop),
        migrations.RunPython(settle_leftovers, migrations.RunPython.noop),
    ]
