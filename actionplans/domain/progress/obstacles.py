"""An obstacle, and a corrective action, holds until a later report gives another or says that there is none.

A report that leaves one blank changes nothing, because leads leave a sheet's cell empty when they have no news.
"""

import datetime as dt
from typing import Any

from django.db.models import OuterRef, QuerySet, Subquery
from django.db.models.functions import JSONObject

from actionplans.models import Activity, ProgressEntry
from core.db.subqueries import annotations_compiled_daily
from persian.fields import QuotingJSONField

Report = dict[str, Any]
REASONS = ("obstacle", "corrective_action")
# What a report stores for “none”. Final reports hold these words, so they never change.
ENDED = "در حال حاضر ندارد"
ENDED_EN = "None at present"
WORDS_FOR_NONE = {"", ENDED, ENDED_EN.lower(), "ندارد", "نداریم", "ندارم", "هیچ", "فاقد", "none", "n/a"}
BLANKS = " \t\r\n\u00a0\u200c\u200e\u200f\ufeff"
PUNCTUATION = f"{BLANKS}.!«»-–—−ـ_"


def is_ended(text: str) -> bool:
    """Whether the text is a word for “none”, or a dash."""
    return bool(text.strip(BLANKS)) and text.strip(PUNCTUATION).lower() in WORDS_FOR_NONE


def end_reason(entry: ProgressEntry, name: str) -> None:
    """Make an unsaved report say that there is no obstacle, or no corrective action."""
    setattr(entry, name, ENDED)
    setattr(entry, f"{name}_en", ENDED_EN)


def standardise_endings(entry: ProgressEntry) -> None:
    """However an unsaved report says “none”, store the same words, with their translation."""
    for name in REASONS:
        if is_ended(getattr(entry, name)):
            end_reason(entry, name)


def read_standing(activities: QuerySet[Activity], day: dt.date) -> dict[int, dict[str, Report]]:
    """By activity and by field, the report whose text holds on the day. Withheld texts are not masked. One query.

    A report has its ``pk``, its ``as_of``, and the text in both languages under the fields' names.
    """
    columns = obstacle_columns(day)
    found = {}
    for activity, *newest in activities.order_by().values_list("pk", *(columns[name] for name in REASONS)):
        standing = {
            name: report | {"as_of": dt.date.fromisoformat(report["as_of"])}
            for name, report in zip(REASONS, newest, strict=True)
            if report and not is_ended(report[name])
        }
        if standing:
            found[activity] = standing
    return found


def reports_naming(name: str, day: dt.date) -> QuerySet[ProgressEntry]:
    """For a subquery: the outer activity's counting reports up to the day that have this text, newest first."""
    reports = ProgressEntry.objects.counting().not_replaced().filter(activity=OuterRef("pk"), as_of__lte=day)
    naming: QuerySet[ProgressEntry] = reports.exclude(**{name: ""}).order_by("-as_of", "-pk")
    return naming


@annotations_compiled_daily
def obstacle_columns(day: dt.date) -> QuerySet[Any]:
    """For each text, an activity's newest report that has it. An index ends there."""
    columns = {}
    for name in REASONS:
        row = JSONObject(**{field: field for field in ("pk", "as_of", name, f"{name}_en")})
        columns[name] = Subquery(reports_naming(name, day).values(row=row)[:1], output_field=QuotingJSONField())
    return Activity.objects.annotate(**columns)


def join_reasons(standing: dict[str, Report]) -> Report:
    """The obstacle's report, or else the action's, with both texts. ``action_report``: where the action is from."""
    action = standing.get("corrective_action")
    joined = {"obstacle_en": ""} | (standing.get("obstacle") or standing["corrective_action"] | {"obstacle": ""})
    texts = {name: (action or {}).get(name, "") for name in ("corrective_action", "corrective_action_en")}
    return joined | texts | {"action_report": action}
