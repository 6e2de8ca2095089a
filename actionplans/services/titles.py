"""Carry a corrected or translated title over to the activities and baselines that repeat it."""

from typing import Any

from accounts.models import User
from actionplans.models import ActionPlan
from filing.corrections import correct

TRANSLATED = "translated"  # in the audit log: an English text that was missing when the plan was approved


def correct_namesakes(plan: ActionPlan, former: dict[str, str], *, reason: str, by: User) -> None:
    """Give the plan's corrected title to each approved activity that has exactly the ``former`` one."""
    for name in ("title", "title_en"):
        title = getattr(plan, name)
        if former.get(name) and former[name] != title:
            for activity in plan.activities.exclude(baseline_rows=None).filter(**{name: former[name]}):
                correct(row=activity, values={name: title}, reason=reason, by=by)


def follow_title(activity: Any, name: str, former: str, value: str) -> None:
    """Every baseline that holds the former title reads as the new one from now on, also after a second change."""
    slips = activity.slips or {}
    # ``slips`` maps each title that a baseline stores to the one that pages show in its place.
    titles = {stored: value if shown == former else shown for stored, shown in slips.get(name, {}).items()}
    titles[former] = value
    slips[name] = {stored: shown for stored, shown in titles.items() if stored != shown}
    activity.slips = slips
    activity.save(update_fields=["slips"])
