"""Apply the rule for waiting reports to annual reports that predate it, for the closing report and Compare."""

import datetime as dt
from fractions import Fraction

from actionplans.domain.indicators.indicator_results import is_current
from actionplans.domain.progress.facts import Status, Unrated
from actionplans.domain.progress.headline import Headline
from actionplans.domain.progress.percentages import roll_up
from actionplans.domain.progress.status_rules import closing_verdict, confirmed_status, shows_latest
from actionplans.domain.progress.timing import Timing
from editions.domain.document.values import share
from editions.domain.headlines import Row, has_headlines, plan_headline, stored_status, year_headline
from editions.domain.labels import covers_whole_year, is_before_schema_10
from editions.domain.progress import display_status
from editions.domain.told import date_of, reading_day


def with_latest(document: Row) -> Row:
    """A copy with the fields of schema 10, computed from the reports that the document holds."""
    if not is_before_schema_10(document):
        return document
    plans = [plan_with_latest(plan, cutoff_of(document)) for plan in document["plans"]]
    if not has_headlines(document):
        plans = [plan | {"display_status": early_status(plan, is_final=covers_whole_year(document))} for plan in plans]
    latest = roll_up((Fraction(plan["weight"]), Fraction(plan["latest"] or 0)) for plan in plans)
    progress = document["progress"] | {"latest": None if document["progress"]["reported"] is None else share(latest)}
    if headline := year_headline(document):
        progress["headline"] = progress["headline"] | headline_fields(headline, latest)
    return document | {"plans": plans, "progress": progress}


def cutoff_of(document: Row) -> dt.date | None:
    if covers_whole_year(document):
        return None
    timing = Timing(document["year"].get("verification_interval", Timing.interval))
    return timing.cutoff(date_of(document["edition"]["as_of"]))


def plan_with_latest(plan: Row, cutoff: dt.date | None) -> Row:
    latest = roll_up((Fraction(row["weight"]), activity_latest(row)) for row in plan["activities"])
    indicators = [row | reading_flags(row, None if plan["stopped_by"] else cutoff) for row in plan["indicators"]]
    found = plan | {"latest": None if plan["reported"] is None else share(latest), "indicators": indicators}
    if "headline" not in plan:
        return found
    headline = plan["headline"] | headline_fields(plan_headline(plan), latest)
    return found | {"headline": headline, "display_status": headline["status"]}


def early_status(plan: Row, *, is_final: bool) -> str:
    """Before schema 7, a whole year's ratings were worded as closing verdicts."""
    status = display_status(plan)
    is_verdict = status == Status.DONE or (is_final and status in (Status.ON_TRACK, Status.AT_RISK, Status.BEHIND))
    if not is_verdict or plan["latest"] is None:
        return status
    agree = closing_verdict(Fraction(plan["verified"] or 0)) == closing_verdict(Fraction(plan["latest"]))
    return status if agree else Unrated.AWAITING.value


def activity_latest(row: Row) -> Fraction:
    return Fraction(row["verified" if row["reported_entry"] == row["verified_entry"] else "reported"] or 0)


def reading_flags(row: Row, cutoff: dt.date | None) -> Row:
    return {
        "is_waiting": row["reported_reading"] != row["verified_reading"],
        "is_current": is_current(reading_day(row["verified_reading"]), cutoff),
    }


def headline_fields(headline: Headline, latest: Fraction) -> Row:
    """What changes in a stored headline; nothing unless it has a verified figure."""
    if headline.done is None:
        return {}
    status = confirmed_status(headline.status, latest)
    is_closed_year = headline.is_year and headline.is_final
    is_shown = shows_latest(status, Fraction(headline.done), latest, is_closed_year=is_closed_year)
    return {"status": stored_status(status), "reported": None, "latest": share(latest) if is_shown else None}
