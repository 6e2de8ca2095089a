"""Recording and counting the members' verdict.

It works like a secret ballot: answers are counted once, when the survey closes, and then erased.
"""

from collections import Counter
from collections.abc import Mapping

from django.db import transaction

from members.domain.surveys.suppression import LEAST_TOTAL
from members.domain.surveys.verdict import Answer, Question
from members.models import Firm, ReturnRound, VerdictBallot

BATCH_SIZE = 500


@transaction.atomic
def record_verdict(*, firm: Firm, return_round: ReturnRound, answers: Mapping[str, str]) -> bool:
    """Returns whether anything changed. An empty answer withdraws one; questions that are left out keep theirs.

    Nothing is recorded for a question that is already counted, or after the survey has closed.
    """
    survey = ReturnRound.objects.select_for_update().get(pk=return_round.pk)
    if not survey.is_open:
        return False
    ballot = ballot_of(firm, survey)
    merged = ballot.pending | {key: answer for key, answer in answers.items() if key in Question.values}
    pending = {key: answer for key, answer in merged.items() if answer in Answer.values and key not in ballot.counted}
    if pending == ballot.pending:
        return False
    ballot.pending = pending
    ballot.save()
    return True


def ballot_of(firm: Firm, return_round: ReturnRound) -> VerdictBallot:
    """An unsaved, empty one if the firm has not answered."""
    found = VerdictBallot.objects.filter(round=return_round, firm=firm).first()
    return found or VerdictBallot(round=return_round, firm=firm)


@transaction.atomic
def count_verdict(return_round: ReturnRound) -> None:
    """Count a closed survey's ballots and erase them. A question with fewer than five new answers gets none."""
    survey = ReturnRound.objects.select_for_update().get(pk=return_round.pk)
    if survey.is_open:
        return
    ballots = survey.ballots.all() if survey.is_sample else survey.ballots.filter(firm__is_sample=False)
    given: dict[str, Counter[str]] = {question: Counter() for question in Question.values}
    for ballot in ballots.iterator(BATCH_SIZE):
        for question, answer in ballot.pending.items():
            given[question][answer] += 1
    survey.is_verdict_whole |= not survey.verdict
    for question, counts in given.items():
        if counts.total() >= LEAST_TOTAL:
            counts.update(survey.verdict.get(question, {}))
            survey.verdict[question] = dict(sorted(counts.items()))  # their order must not tell who answered first
    survey.save(update_fields=["verdict", "is_verdict_whole"])
    survey.ballots.all().delete()
