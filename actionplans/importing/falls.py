"""What the previews of both imports ask about a figure that is worse than an earlier one."""

import datetime as dt
from collections.abc import Mapping, Sequence
from typing import Any

from actionplans.domain.fall_question import FallQuestion
from actionplans.domain.falls import EarlierFigures
from actionplans.domain.replacing import get_place
from actionplans.services.replacing import Pairs
from spreadsheets.importing.edits import PREFIX


def ask_about_falls(rows: Sequence[Any], edits: Mapping[str, str]) -> list[FallQuestion | None]:
    """Return a question, or None, for each of these unsaved rows of one kind.

    A file may give a series of dates. What it says itself is not doubted, so a row is compared only with the figures
    that were recorded for days after the file's previous one.
    """
    figures = EarlierFigures(rows)
    previous_days: dict[int, dt.date] = {}
    questions: list[FallQuestion | None] = [None] * len(rows)
    for place, row in sorted(enumerate(rows), key=lambda pair: pair[1].as_of):
        subject, day = get_place(row)
        fall = figures.find_fall(row, after=previous_days.get(subject))
        question = FallQuestion(fall, figures, edits, PREFIX) if fall else None
        questions[place] = question
        if not (question and question.rejects_row):
            previous_days[subject] = day
    return questions


def ask_offers_about_falls(offers: Sequence[Any]) -> Pairs:
    """Give each ``Offer`` its question. Returns each record with every typo that it inherits from."""
    asked = [offer for offer in offers if offer.figure is not None]
    if not asked:
        return []
    questions = ask_about_falls([offer.record for offer in asked], asked[0].line.answers.edits)
    for offer, question in zip(asked, questions, strict=True):
        offer.question = question
    return [(offer.record, old) for offer in asked if offer.question for old in offer.question.typos]
