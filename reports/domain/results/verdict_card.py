"""The members' verdict of the latest year that has one, beside the year before."""

from fractions import Fraction
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext

from core.charts.bars import stacked_bar
from members.domain.surveys.verdict import Answer, Question, Tally
from persian.jalali import year_name
from reports.domain.results.figures import Results
from reports.domain.results.wording import firms, share

CLAIMS = {
    Question.WORTHWHILE: gettext_lazy("say membership is worth their time"),
    Question.SKILLS: gettext_lazy("say they gained useful skills"),
    Question.COOPERATION: gettext_lazy("say they work more with other members"),
    Question.HEARD: gettext_lazy("say the council listens to them"),
    Question.CUSTOMERS: gettext_lazy("say they won customers through the cluster"),
}
HALF = Fraction(1, 2)


def verdict_card(results: Results) -> dict[str, Any] | None:
    answered = {row.year: row for row in results.years if row.verdict}
    if not answered:
        return None
    latest = answered[max(answered)]
    earlier = answered.get(latest.year - 1)
    before = {row.question: row for row in earlier.verdict} if earlier else {}
    return {
        "heading": verdict_heading(latest.verdict),
        "year": year_name(latest.year),
        "has_earlier": bool(before),
        "has_hidden": any(None in (row.agree, row.neutral, row.disagree) for row in latest.verdict),
        "legend": Answer.choices,
        "rows": [_row(row, before.get(row.question)) for row in latest.verdict],
        "is_sample": latest.is_sample,
    }


def verdict_heading(rows: list[Tally]) -> str:
    """No statement is called the best or the worst while an earlier release's suppression hides another's share."""
    if any(row.agree is None for row in rows):
        return _("Some shares are hidden, so the statements are not ranked")
    return best_and_worst(rows)


def best_and_worst(rows: list[Tally]) -> str:
    """The statements that the most and the fewest firms agree with."""
    ranked = sorted((Fraction(row.agree, row.firms), row.question) for row in rows if row.agree is not None)
    if not ranked:
        return _("Too few firms gave some of the answers for the shares to be shown")
    (least, worst), (most, best) = ranked[0], ranked[-1]
    facts = {
        "most": share(most.numerator, most.denominator),
        "best": CLAIMS[Question(best)],
        "least": share(least.numerator, least.denominator),
        "worst": CLAIMS[Question(worst)],
    }
    if best == worst:
        return _("%(most)s of firms %(best)s") % facts
    if most < HALF:
        return _("Only %(most)s of firms %(best)s, and %(least)s %(worst)s") % facts
    if least < HALF:
        return _("%(most)s of firms %(best)s, but only %(least)s %(worst)s") % facts
    return _("%(most)s of firms %(best)s, and %(least)s %(worst)s") % facts


def _row(tally: Tally, before: Tally | None) -> dict[str, Any]:
    counts = {answer: count for answer in Answer if (count := getattr(tally, answer.value)) is not None}
    labels = {answer: share(count, tally.firms) for answer, count in counts.items()}
    earlier = share(before.agree, before.firms) if before and before.agree is not None else ""
    parts = [(answer.value, counts[answer], label) for answer, label in labels.items()]
    hidden = ("withheld", tally.firms - sum(counts.values()), pgettext("figure", "hidden"))
    parts.insert(int(Answer.AGREE in counts), hidden)
    return {
        "statement": Question(tally.question).label,
        "firms": firms(tally.firms),
        "earlier": earlier,
        "bar": stacked_bar(parts),
        "shares": [(answer.label, labels.get(answer, hidden[2])) for answer in Answer],
    }
