"""The reports of a plan with the supervisor's view of each: who, when, which figure, why."""

from django.utils import timezone
from django.utils.html import format_html
from django.utils.translation import gettext as _

from actionplans.domain.progress.obstacles import is_ended
from actionplans.models import Verification
from reports.domain.reading.plan_reading import REPORTS_SHOWN
from reports.views.pages.plan.evidence import evidence_of
from reports.views.pages.plan.visits import visit_link

RETURNED = Verification.Verdict.RETURNED


def entry_rows(rows, people, words):
    """One dict per report, newest first."""
    shown, previous = [], {}
    has_gaps = sum(rows.counts.values()) > len(rows.entries)  # beyond the newest reports
    for place, entry in reversed(list(enumerate(rows.entries))):
        views = [entry_view(entry, verdict, people, words) for verdict in rows.verdicts.get(("entry", entry.pk), [])]
        shown.append(
            {
                "anchor": f"entry-{entry.pk}",
                "day": words.short_day(entry.as_of),
                "iso": entry.as_of.isoformat(),
                "reported": words.share(entry.percent),
                "word": words.persian(readable(entry.progress_word, entry.withheld)),
                "by": recorded(entry, people, words),
                "narrative": words.persian(readable(entry.narrative, entry.withheld)),
                "withheld": entry.withheld,
                **notes(entry, previous.get(entry.activity_id), words),
                "is_replaced": entry.is_replaced,
                **verdict_lines(views),
                "evidence": evidence_of(("entry", entry.pk), rows, words),
            }
        )
        previous[entry.activity_id] = None if has_gaps and place >= REPORTS_SHOWN else entry
    return shown[::-1]


def verdict_lines(views):
    """``verdict`` is the one that counts. It is the last, and the others are ``earlier``."""
    return {"verdict": views[-1] if views else None, "earlier": views[:-1]}


def readable(text, notice):
    """The text, unless the notice that it is withheld has taken its place: pages print that once."""
    return "" if text == notice else text


def recorded(row, people, words):
    return format_html(
        _("recorded by {who}, {day}"),
        who=people.who(row.recorded_by_id, row.recorded_at),
        day=words.day(timezone.localdate(row.recorded_at)),
    )


def notes(entry, previous, words):
    """The report's labelled notes. ``repeated`` stands for those that the previous report has too."""

    def text(report, name):
        persian = readable(getattr(report, name), report.withheld) if report else ""
        return persian and words.text(persian, getattr(report, f"{name}_en", ""))

    def news(name):
        """Leads write “none” month after month, which is told once."""
        ends_nothing = is_ended(getattr(entry, name)) and (not previous or is_ended(getattr(previous, name)))
        return "" if ends_nothing else text(entry, name)

    obstacle = news("obstacle")
    action = news("corrective_action")
    repeated = ""
    if obstacle and obstacle == text(previous, "obstacle"):
        obstacle, repeated = "", _("Same obstacle as before")
        if action and action == text(previous, "corrective_action"):
            action, repeated = "", _("Same obstacle and corrective action as before")
    pairs = [
        (_("Reason for the decrease"), text(entry, "fall_reason")),
        (_("Obstacle"), obstacle),
        (_("Corrective action"), action),
    ]
    return {"notes": [(label, note) for label, note in pairs if note], "repeated": repeated}


def entry_view(entry, verdict, people, words):
    """One verdict in words: «Verified as 70.0%», by whom, when, why."""
    if verdict.verdict == RETURNED:
        word = _("Returned")
    elif verdict.percent == entry.percent:
        word = _("Verified")
    else:
        word = _("Verified as %(percent)s") % {"percent": words.share(verdict.percent)}
    return view(verdict, word, people, words)


def view(verdict, word, people, words):
    by = _("withdrawn by {who}, {day}") if verdict.is_undo else _("reviewed by {who}, {day}")
    return {
        "state": "ret" if verdict.verdict == RETURNED else "done",
        "word": verdict.undo_label if verdict.is_undo else word,
        "by": format_html(by, who=people.who(verdict.by_id, verdict.at), day=words.day(timezone.localdate(verdict.at))),
        "visit": visit_link(verdict.visit, words),
        "reason": "" if verdict.is_replacement else words.persian(readable(verdict.reason, verdict.withheld)),
        "withheld": verdict.withheld,
    }
