"""What schema 4 adds to an annual report: price index, reach, the same firms' change and the members' verdict."""

import datetime as dt
from dataclasses import asdict
from typing import Any

from editions.document.values import amount, texts
from reports.results.figures import Survey, results_of


def result_facts(year: Any, years: list[Any], upto: dt.date) -> dict[str, Any]:
    """Every value is empty if the year has none of these figures. ``years`` were read with their counts."""
    found = results_of(year, years, upto)
    index = found.index
    facts = {
        "price_index": index
        and {
            "index": amount(index.value),
            "source": texts(index.source, index.source_en),
            "is_sample": index.is_sample,
        },
        "reach": None if found.reached is None else {"reached": found.reached, "members": found.members},
        "same_firms": _same_firms(found.survey) if found.survey else None,
        "verdict": [asdict(tally) for tally in found.verdict],
    }
    return facts | {"is_sample": found.is_sample and any(facts.values())}


def _same_firms(survey: Survey) -> dict[str, Any] | None:
    facts = {
        "jobs_added": survey.jobs_added,
        "local_sales_change": amount(survey.growth.get("local_sales")),
        "exports_change": amount(survey.growth.get("exports")),
    }
    return facts if any(value is not None for value in facts.values()) else None
