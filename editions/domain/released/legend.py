"""The method's terms as schemas 7 to 11 had them. Word copies of published reports are made on request."""

from django.utils.translation import pgettext

from actionplans.domain.progress.status_legend import unverified_term, waiting_terms
from actionplans.domain.progress.timing import Timing
from core.governance import gettext as _
from persian.numbers import number


def before_schema_12(terms: list[tuple[str, str]]) -> list[tuple[str, str]]:
    return [term for term in terms if term != unverified_term()]


def before_schema_10(terms: list[tuple[str, str]]) -> list[tuple[str, str]]:
    return [term for term in terms if term not in waiting_terms()]


def before_schema_9(terms: list[tuple[str, str]]) -> list[tuple[str, str]]:
    done = _(
        "The work that the technical supervisor has verified. Each activity and plan counts by its weight. Those "
        "that were given none share equally."
    )
    return [(term, done if term == pgettext("progress", "Done") else meaning) for term, meaning in terms]


def as_released(terms: list[tuple[str, str]], interval: int) -> list[tuple[str, str]]:
    """``terms``: those of ``actionplans.domain.progress.status_legend``."""
    expected = _(
        "What the approved schedule asked of each activity on the date of its last verified report. A report stays "
        "current for %(days)s days; without one, the schedule of %(days)s days ago applies."
    )
    meanings = {
        pgettext("progress", "Done"): _(
            "The work that the technical supervisor has verified. Each activity and plan counts by the weight that the "
            "council approved."
        ),
        _("Planned"): _("What the approved schedule asks by a given date."),
        pgettext("progress", "Expected"): expected % {"days": number(Timing(interval).allowance.days)},
    }
    added = pgettext("status of a plan", "In progress")
    return [(term, meanings.get(term, meaning)) for term, meaning in terms if term != added]
