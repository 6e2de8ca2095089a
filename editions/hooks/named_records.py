"""Which records the final annual reports and the closing report name (see ``filing.frozen``).

Reports hold only totals about firms and people, so they name none.
"""

import json
from collections.abc import Callable, Iterator
from typing import Any

from django.db.models import Model
from django.utils.translation import gettext as _

from editions.models import ClosingVersion, YearEdition

Document = dict[str, Any]
Rule = Callable[[Any, Document], bool]


def values_at(value: Any, path: str) -> Iterator[Any]:
    """The values at a dotted path, through any lists on the way."""
    if isinstance(value, list):
        for item in value:
            yield from values_at(item, path)
    elif value is not None and not path:
        yield value
    elif value is not None:
        name, _dot, rest = path.partition(".")
        yield from values_at(value.get(name), rest)


def found_by(attribute: str, *paths: str) -> Rule:
    return lambda row, document: any(getattr(row, attribute) in values_at(document, path) for path in paths)


def names_baseline(row: Any, document: Document) -> bool:
    plans = [plan for plan in values_at(document, "plans") if plan["key"] == row.plan.key]
    return row.version in values_at(plans, "baselines.version")


def names_budget_line(row: Any, document: Document) -> bool:
    """A line with only an advance on the report's day names no decision."""
    own = row.plan.key, row.institution.key, row.kind
    decisions = (row.decision.number, None) if row.approved is not None else ()
    return any(
        own == (line["plan"], line["institution"]["key"], line["kind"]) and line["decision"] in decisions
        for line in values_at(document, "money.lines")
    )


def names_course(row: Any, document: Document) -> bool:
    """Staff can change a course's slug, so its title and last day identify it too."""
    return any(
        course["slug"] == row.slug or (course["title"]["fa"], course["ended_on"]) == (row.title, str(row.ends_on))
        for course in values_at(document, "trainings.courses")
    )


def names_network(row: Any, document: Document) -> bool:
    return any(f"، {row.name}، " in f"، {names}، " for names in values_at(document, "handed_over.receiver.fa"))


RULES: dict[str, Rule] = {
    "actionplans.actionplan": found_by("key", "plans.key", "findings.gaps.plans", "trainings.courses.plan"),
    "actionplans.activity": found_by("key", "plans.activities.key", "entries.activity"),
    "actionplans.baseline": names_baseline,
    "actionplans.funding": names_budget_line,
    "actionplans.indicator": found_by("key", "plans.indicators.key", "readings.indicator"),
    "actionplans.indicatorreading": found_by("key", "readings.key"),
    "actionplans.progressentry": found_by("key", "entries.key"),
    "council.decision": found_by(
        "number",
        "decisions.number",
        "decisions.supersedes",
        "paper_corrections.number",
        "plans.baselines.decision",
        "plans.stopped_by",
        "money.lines.decision",
        "handed_over.decision",
        "reports.decision",
    ),
    "council.institution": found_by("key", "institutions.key"),
    "council.meeting": found_by("key", "meetings.key", "decisions.meeting"),
    "council.programyear": found_by("year", "year.year", "earlier_years.year", "results.year"),
    "council.section": found_by("name", "plans.sections.fa", "firms.sections.section.fa"),
    "council.source": found_by("number", "decisions.source", "meetings.source"),
    "handover.criterion": found_by("key", "handover.criteria.key"),
    "market.finding": found_by("number", "findings.gaps.number"),
    "members.network": names_network,
    "trainings.course": names_course,
}


def reports_naming(row: Model) -> list[str]:
    """A report that was withdrawn before publication does not count: nothing public can ever rest on it."""
    rule = RULES.get((row._meta.concrete_model or row)._meta.label_lower)
    if rule is None:
        return []
    annual = YearEdition.objects.frozen().filter(taken_back=None).select_related("year").reverse()
    titles = [str(edition) for edition in annual if rule(row, json.loads(edition.document))]
    closing = [version for version in ClosingVersion.objects.reverse() if rule(row, version.document)]
    return titles + [f"{_('Closing report')} ({version})" for version in closing]
