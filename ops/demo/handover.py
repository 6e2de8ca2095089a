"""The transfer of management in the live demo: postponed by the council, and nearer each year."""

from council.models import ProgramYear
from handover.models import Criterion, Duty
from handover.services.assessing import assess
from handover.services.duties import accept_duty, start_shadowing, transfer_duty
from ops.demo import dates
from ops.demo.context import Demo, pick

State = Duty.State
HIGHEST_SCORE = 4
LEFT_TO_DO = 3  # duties that the network has not taken on yet


def assess_readiness(demo: Demo, year: ProgramYear) -> None:
    """About half of the criteria gain a point a year. One required criterion stays, so the transfer is still open."""
    day = dates.day_in(year.year, 6, 15)
    criteria = list(Criterion.objects.order_by("order")) if day < demo.today else []
    required = [criterion for criterion in criteria if criterion.must_have]
    with demo.on(day):
        for criterion in criteria:
            score = criterion.assessments.order_by("-as_of", "-pk").values_list("score", flat=True).first() or 0
            gains = score < HIGHEST_SCORE and criterion not in required[-1:]
            gain = pick(0, 1, criterion.key, year.year) if gains else 0
            note = demo.text("criterion advanced" if gain else "criterion unchanged")
            assess(criterion=criterion, as_of=day, score=score + gain, note=note, by=demo.user("supervisor"))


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
