"""Recording and counting the members' verdict.

It works like a secret ballot. Answers enter the totals in batches, and are then erased and final. So any two published
totals differ by whole batches, and no page, export or log can show how a firm's counted answers read.
"""

from collections.abc import Mapping

from django.db import transaction

from members.batching import releasable
from members.models import Firm, ReturnRound, VerdictBallot
from members.verdict import Answer, Question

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
    """Add every question's waiting answers to the totals if they make a batch. At closing, discard those left over."""
    survey = ReturnRound.objects.select_for_update().get(pk=return_round.pk)
    ballots = survey.ballots.exclude(pending={})
    if not survey.is_sample:
        ballots = ballots.filter(firm__is_sample=False)
    waiting = [(ballot, question) for ballot in ballots for question in ballot.pending]
    batch = releasable(waiting, cells=lambda pair: [pair[1]], source=lambda pair: pair[0].firm_id)
    for ballot, question in batch:
        counts, answer = survey.verdict.setdefault(question, {}), ballot.pending.pop(question)
        counts[answer] = counts.get(answer, 0) + 1
        ballot.counted.append(question)
    if batch:
        VerdictBallot.objects.bulk_update({ballot for ballot, _question in batch}, ["pending", "counted"], BATCH_SIZE)
        survey.save(update_fields=["verdict"])
    if not survey.is_open:
        survey.ballots.all().delete()
