"""The curve of a plan that was changed: the line that was planned before, beside the one in force since."""

from itertools import pairwise

from django.utils.html import format_html
from django.utils.translation import gettext as _

from actionplans.arithmetic import planned_percent
from reports.pages.addresses import decision_url
from reports.pages.progress_chart import ProgressChart


def parted_curve(rows, words):
    """The curve of a plan with every line that was ever planned, each named with the decision that parted it.

    A plan with one baseline has one planned line, as the year has. No query.
    """
    plan, earlier = rows.plan, earlier_lines(rows, words)
    chart = ProgressChart(plan.year, rows.day, rows.progress.series, words, of_plan=True, figures=rows.progress.figures)
    stop = (plan.stopped_on, _("Stopped")) if plan.stopped_on else None
    return chart.context(earlier=[line["values"] for line in earlier], event=stop) | {"earlier": earlier}


def earlier_lines(rows, words):
    """Each schedule that a later decision replaced, oldest first: the whole year as it was planned."""
    ordered = sorted(rows.progress.facts.baselines, key=lambda baseline: baseline.version)
    ordered = [baseline for baseline in ordered if baseline.in_force_on <= rows.day]
    decisions = {baseline.version: baseline.decision.number for baseline in rows.baselines}
    return [
        {
            "values": [planned_percent(baseline, point.day) for point in rows.progress.series],
            "name": _("Planned before %(day)s") % {"day": words.day(following.in_force_on)},
            "decision": format_html(
                _('changed by <a href="{url}">decision {number}</a>'),
                url=decision_url(decisions[following.version]),
                number=words.code(decisions[following.version]),
            ),
        }
        for baseline, following in pairwise(ordered)
        if baseline.activities != following.activities  # else only the plan's weight changed: both lines are one
    ]
