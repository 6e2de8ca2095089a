"""How ready the cluster is on a day, and what it lacks: page, refusal of a closing and checklist say the same."""

from dataclasses import dataclass
from decimal import Decimal

from django.utils.translation import gettext as _

from handover.models import BEST, Duty
from persian.numbers import number


@dataclass(frozen=True)
class Readiness:
    """``share``: percent of the weight that the scores reach, unrounded; None without criteria."""

    share: Decimal | None
    met: int
    must_haves: int
    is_sample: bool = False


def readiness_of(criteria):
    """The standing of criteria that were read ``with_newest()``. What is not assessed counts as 0. No query."""
    must_haves = [row for row in criteria if row.must_have]
    return Readiness(
        share=share_of([(row.weight, row.score) for row in criteria]),
        met=sum(row.is_met_by(row.score) for row in must_haves),
        must_haves=len(must_haves),
        is_sample=any(row.is_sample for row in criteria),
    )


def share_of(pairs):
    """Σ weight × score ÷ 4 ÷ Σ weight, in percent; ``pairs`` of weight and score."""
    whole = sum((weight for weight, _score in pairs), Decimal())
    if not whole:
        return None
    reached = sum((weight * (score or 0) for weight, score in pairs), Decimal())
    return reached * 100 / (BEST * whole)


def missing_of(criteria, duties):
    """One sentence for each thing. ``criteria`` read ``with_newest()``, ``duties`` with their receiver. No query."""
    must_haves = [row for row in criteria if row.must_have]
    found = [] if must_haves else [_("No required criteria have been set.")]
    for row in must_haves:
        found += lacks_of(row)
    if not duties:
        found.append(_("No tasks are listed."))
    return found + [lack_of_duty(duty) for duty in duties if duty.state != Duty.State.ACCEPTED]


def lacks_of(criterion):
    """Unmet, unconfirmed, or both: terms that no decision confirmed could be lowered until they are met."""
    lacks = [] if criterion.is_met_by(criterion.score) else [lack_of(criterion)]
    if criterion.is_open:
        lacks.append(_("“%(criterion)s”: not yet confirmed by the council.") % {"criterion": criterion})
    return lacks


def lack_of(criterion):
    """Why one criterion is not met."""
    if criterion.threshold is None:
        return _("“%(criterion)s”: the council has yet to set the pass score.") % {"criterion": criterion}
    if criterion.score is None:
        return _("“%(criterion)s”: not yet assessed.") % {"criterion": criterion}
    return _("“%(criterion)s”: scored %(score)s, needs %(threshold)s.") % {
        "criterion": criterion,
        "score": number(criterion.score),
        "threshold": number(criterion.threshold),
    }


def lack_of_duty(duty):
    return _("Task %(number)s, “%(duty)s”: %(state)s, not accepted by %(network)s.") % {
        "number": number(duty.number),
        "duty": duty,
        "state": duty.get_state_display(),
        "network": duty.receiver,
    }
