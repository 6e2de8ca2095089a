"""The transfer of management in the live demo: postponed by the council, and assessed each year."""

import datetime as dt

from council.models import ProgramYear
from handover.models import Criterion, Duty
from handover.services.assessing import assess
from handover.services.duties import accept_duty, start_shadowing, transfer_duty
from ops.demo import dates
from ops.demo.context import Demo, pick
from persian.jalali import year_of

State = Duty.State
HIGHEST_SCORE = 4
LEFT_TO_DO = 3  # duties that the network has not taken on yet
# The lowest counts that score 1, 2, 3 and 4. The number that a criterion asks for scores 3, its pass score.
NETWORK_STEPS = (1, 2, 2, 3)
MEMBER_STEPS = (1, 8, 15, 30)
INCOME_STEP = 250_000_000  # rials in half a year for each point, at the base year's prices


def assess_readiness(demo: Demo, year: ProgramYear) -> None:
    """Counted criteria follow their counts, and about half of the others gain a point a year.

    One required criterion stays, so the transfer is still open.
    """
    day = dates.day_in(year.year, 6, 15)
    criteria = list(Criterion.objects.filter(counted="").order_by("order")) if day < demo.today else []
    required = [criterion for criterion in criteria if criterion.must_have]
    with demo.on(day):
        for criterion in criteria:
            score = criterion.assessments.order_by("-as_of", "-pk").values_list("score", flat=True).first() or 0
            gains = score < HIGHEST_SCORE and criterion not in required[-1:]
            gain = pick(0, 1, criterion.key, year.year) if gains else 0
            note = demo.text("criterion advanced" if gain else "criterion unchanged")
            assess(criterion=criterion, as_of=day, score=score + gain, note=note, by=demo.user("supervisor"))
    if day < demo.today:
        assess_counted(demo, day)


def update_counted_scores(demo: Demo) -> None:
    """The scorecard shows today's counts, so a score that they no longer support is assessed again."""
    assess_counted(demo, demo.today, only_changed=True)


def assess_counted(demo: Demo, day: dt.date, *, only_changed: bool = False) -> None:
    criteria = Criterion.objects.exclude(counted="").with_newest(day).with_counts(day)
    with demo.on(day):
        for criterion in criteria:
            score = None if criterion.count is None else score_of(demo, criterion.counted, int(criterion.count), day)
            if score is not None and not (only_changed and score == criterion.score):
                note = demo.text(f"score: {criterion.counted}")
                assess(criterion=criterion, as_of=day, score=score, note=note, by=demo.user("supervisor"))


def score_of(demo: Demo, measure: str, count: int, day: dt.date) -> int | None:
    """None for a measure that has no scale here."""
    if measure == "active-networks":
        return len([step for step in NETWORK_STEPS if count >= step])
    if measure == "paying-members":
        return len([step for step in MEMBER_STEPS if count >= step])
    if measure == "dues-income":
        return min(max(count // demo.price(INCOME_STEP, year_of(day)), 1), HIGHEST_SCORE)
    return None


def accept_duties(demo: Demo, year: ProgramYear) -> None:
    """The network takes on two duties a year, apart from the last ones."""
    duties = list(Duty.objects.exclude(state=State.ACCEPTED).order_by("number"))
    for duty, month in zip(duties[:-LEFT_TO_DO], (3, 8), strict=False):
        if (day := dates.day_in(year.year, month, 10)) < demo.today:
            with demo.on(day):
                hand_over(demo, duty)
                accept_duty(duty=duty, by=duty.receiver.officers.earliest("pk").user)


def move_duties_on(demo: Demo) -> None:
    """The last duties are due with the extended programme, and the first of them waits for the network's answer."""
    for number, duty in enumerate(Duty.objects.exclude(state=State.ACCEPTED).order_by("number")):
        duty.due_on = dates.day_in(demo.years[-1], min(3 * (number + 1), 12), 25)
        duty.save(update_fields=["due_on"])
        if number == 0:
            with demo.on(demo.days_ago(3)):
                hand_over(demo, duty)


def hand_over(demo: Demo, duty: Duty) -> None:
    if duty.state == State.PLANNED:
        start_shadowing(duty=duty, by=demo.user("facilitator"))
    if duty.state != State.TRANSFERRED:
        transfer_duty(duty=duty, by=demo.user("facilitator"))
