"""The open data table of the results page."""

from collections.abc import Iterator
from typing import Any

from django.utils.translation import gettext_noop

from members.domain.surveys.verdict import Answer, Question
from opendata.addresses import page_of
from opendata.fields import SAMPLE, YEAR, Field, Filter, code, decimal, flag, in_two_languages, page_link, rials, whole
from opendata.table import NOBODY, Computed, Table
from opendata.tables.council import OF_YEAR, YEAR_FIELD
from persian.numbers import rounded_percent
from reports.domain.results.figures import AMOUNTS, Results, YearResults, read_results

Row = dict[str, Any]
UNKNOWN: Row = {"optional": True}
HIDDEN: Row = {"optional": True, "rule": "suppressed"}
CURRENT = {
    "local_sales": gettext_noop("Reported sales within the province, in rials at current prices."),
    "exports": gettext_noop("Reported exports, in rials at current prices."),
}
VERDICT = {
    "firms": gettext_noop("The number of firms that answered this question of the members’ verdict."),
    Answer.AGREE.value: gettext_noop("How many of them agreed."),
    Answer.NEUTRAL.value: gettext_noop("How many of them neither agreed nor disagreed."),
    Answer.DISAGREE.value: gettext_noop("How many of them disagreed."),
}


def amount_fields(name: str) -> Iterator[Field]:
    yield rials(name, CURRENT[name], 92000000000, **HIDDEN)
    yield rials(f"{name}_constant", gettext_noop("The same amount at the base year’s prices."), 92000000000, **HIDDEN)
    yield decimal(
        f"{name}_change",
        gettext_noop("Its change from the year before in the same firms, as a percentage at current prices."),
        "10.00",
        **HIDDEN,
    )
    yield decimal(f"{name}_real_change", gettext_noop("The same change in real terms."), "-24.10", **HIDDEN)


FIELDS = (
    code("key", gettext_noop("The programme year."), "1403"),
    YEAR_FIELD,
    whole("asked", gettext_noop("The number of firms surveyed."), 55, **UNKNOWN),
    whole("responded", gettext_noop("The number of firms in the published survey totals."), 50, **HIDDEN),
    whole("staff", gettext_noop("People employed in those firms."), 854, **HIDDEN),
    whole("women", gettext_noop("How many of them are women."), 333, **HIDDEN),
    whole("jobs_added", gettext_noop("Jobs added since the year before, in the same firms."), 84, **HIDDEN),
    *(field for name in AMOUNTS for field in amount_fields(name)),
    decimal("price_index", gettext_noop("The year’s price index."), "145.00", **UNKNOWN),
    *in_two_languages("price_source", gettext_noop("The source of the price index."), "", ""),
    flag("is_price_sample", gettext_noop("Whether the price index is sample data.")),
    whole("price_base_year", gettext_noop("The base year of the constant prices."), 1403, **UNKNOWN),
    whole("firms_reached", gettext_noop("Member firms that the cluster reached, each counted once."), 42, **UNKNOWN),
    whole("members", gettext_noop("Firms that were members during the year."), 55, **UNKNOWN),
    whole("trained", gettext_noop("People trained, each counted once."), 178, **UNKNOWN),
    *(whole(f"{key}_{part}", means, 12, **HIDDEN) for key in Question.values for part, means in VERDICT.items()),
    SAMPLE,
    page_link("/results/"),
    flag(
        "firms_reached_is_minimum",
        gettext_noop("Whether more firms may have been reached, because some learners’ firms are not recorded."),
    ),
)


def result_rows(chosen: Row) -> list[Row]:
    results = read_results(NOBODY)
    empty = {field.name: None for field in FIELDS}
    years = [row for row in results.years if chosen.get("year", row.year) == row.year]
    return [empty | year_values(row, results) | survey_values(row, results) for row in years]


def year_values(row: YearResults, results: Results) -> Row:
    index = row.index
    return {
        "key": str(row.year),
        "year": row.year,
        "price_index": index and index.value,
        "price_source": index.source if index else "",
        "price_source_en": index.source_en if index else "",
        "is_price_sample": bool(index and index.is_sample),
        "price_base_year": results.prices.base,
        "firms_reached": row.reached,
        "firms_reached_is_minimum": row.reached_is_minimum,
        "members": row.members,
        "trained": row.trained,
        **{f"{tally.question}_{part}": getattr(tally, part) for tally in row.verdict for part in VERDICT},
        "is_sample": row.is_sample or bool(index and index.is_sample),
        "page": page_of("reports:results"),
    }


def survey_values(row: YearResults, results: Results) -> Row:
    if (survey := row.survey) is None:
        return {}
    total = survey.total
    values: Row = {"asked": survey.asked, "responded": total.firms, "staff": total.staff, "women": total.women}
    for name in AMOUNTS:
        values[name] = survey.amount(name)
        values[f"{name}_constant"] = results.prices.constant(survey.amount(name), row.year)
        values[f"{name}_change"] = survey.growth.get(name)
        values[f"{name}_real_change"] = rounded_percent(results.real_growth(row.year, survey, name))
    return values | {"jobs_added": survey.jobs_added}


RESULTS = Table(
    name="results",
    title=gettext_noop("Results by year"),
    about=gettext_noop(
        "Jobs, sales, reach and the members’ verdict, as on the results page. Null means unknown or hidden, not zero."
    ),
    fields=FIELDS,
    filters=(Filter("year", YEAR, OF_YEAR, 1403),),
    source=Computed(result_rows),
    page="reports:results",
)
