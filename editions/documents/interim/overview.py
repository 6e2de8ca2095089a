"""The year's figure and a row for each plan, as the slides and the picture show them."""

from dataclasses import dataclass, field

from core.governance import gettext as _
from documents.cells import Cell, beside, quiet
from editions.documents.interim import brief, period_words
from editions.documents.interim.changes import Change, plan_change, year_change
from editions.documents.interim.period import Period
from editions.documents.interim.period_words import joined
from editions.documents.interim.reading import Document
from editions.documents.interim.words import progress_words
from editions.documents.outputs.reader import Reader
from editions.documents.outputs.report.cells import marks
from editions.documents.outputs.report.progress_columns import ProgressColumns

MOST_PLANS = 15
LONGEST_TITLE = 90  # characters


@dataclass(frozen=True)
class Row:
    """A figure, the title that it belongs to, and lines below that. ``rows.typ`` sets it."""

    figure: str
    title: Cell
    lines: list[Cell] = field(default_factory=list)
    bar: Cell = ""
    is_bold: bool = False  # the title, where whole sentences follow it


@dataclass(frozen=True)
class Lead:
    """The year's figure, if it has one, and the sentences that follow it."""

    sentences: list[str]
    figure: str = ""
    name: str = ""
    status: Cell = ""
    bar: Cell = ""


def year_lead(reader: Reader, period: Period) -> Lead:
    change = year_change(period)
    headline = change.after
    money = [period_words.money_words(period), period_words.late_payments_words(reader, period)]
    last_lines = [period_words.funder_words(reader, period), " ".join(filter(None, money))]
    if not headline or headline.leading is None:
        return Lead([*filter(None, [progress_words(reader), *last_lines])])
    name = _("Progress of the whole cluster in %(year)s") if period.funder else _("Progress in %(year)s")
    status = "" if headline.leads_with_figure and not headline.is_unverified else marks(headline.under(headline))
    name %= {"year": reader.words.year_name(period.after["year"]["year"])}
    comparison = [before_words(reader, change), period_words.change_words(change)]
    caveats = [f"{headline.date_line}.", *headline.omissions]
    if headline.has_latest_in_sentence:
        caveats.append(f"{headline.latest_text}.")
    return Lead(
        sentences=[*filter(None, [" ".join(filter(None, [*comparison, *caveats])), *last_lines])],
        figure=headline.leading_percent,
        name=f"{name} ({period_words.figure_kind(headline)})",
        status=status_line(status, period_words.expected_words(headline)),
        bar=ProgressColumns(reader).bar(headline),
    )


def status_line(status: Cell, facts: Cell) -> Cell:
    """With a dash, or “21.2 points behind” and “100% expected” would read as one phrase."""
    return beside(status, quiet("–"), facts) if status and facts else status or facts


def before_words(reader: Reader, change: Change) -> str:
    figure = earlier_figure(reader, change)
    return _("Before the period: %(share)s.") % {"share": figure} if figure else ""


def earlier_figure(reader: Reader, change: Change) -> str:
    before = change.before
    if not before or before.leading is None:
        return ""
    return before.reported_text if before.is_unverified and not reader.is_unverified else before.leading_percent


def plan_rows(reader: Reader, period: Period, plans: list[Document]) -> list[Row]:
    columns = ProgressColumns(reader)
    rows = []
    for plan in plans:
        headline = reader.headline(plan)
        change = plan_change(period, plan)
        facts = joined(period_words.expected_words(headline), *comparison_words(reader, change))
        lines = [status_line(reader.status_cell(plan), quiet(facts)), quiet(reader.note(plan))]
        row = Row(
            figure=headline.leading_percent or "—",
            title=beside(f"{reader.words.digits(plan['number'])}.", short_title(reader, plan)),
            lines=[line for line in lines if line],
            bar=columns.bar(headline),
        )
        rows.append(row)
    return rows


def comparison_words(reader: Reader, change: Change) -> list[str]:
    """“+31.7 points in this period”; or the earlier figure, and why it is not subtracted."""
    if change.points is not None:
        return [_("%(points)s points in this period") % {"points": f"\u2066{change.points_text}\u2069"}]
    figure = earlier_figure(reader, change)
    is_same = change.after is not None and figure == change.after.leading_percent
    earlier = _("was %(share)s") % {"share": figure} if figure and not is_same else ""
    return [earlier, *change.labels]


def short_title(reader: Reader, row: Document) -> Cell:
    return reader.said(brief.short(row["title"], LONGEST_TITLE))
