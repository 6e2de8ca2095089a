"""Answer an import's questions by their subject, on a ``Wizard`` or ``Steps``."""

import re

SUBJECT = re.compile(r"value-(?:row_)?(?:file_)?(?P<subject>[a-z_]+?)(?:_file_\w+|_all|_[0-9a-f]+)?")


def subject_of(name):
    found = SUBJECT.fullmatch(name)
    return found["subject"] if found else "word"


def subjects(wizard):
    """What the page asks about, such as “direction”. Unknown values are “word”."""
    return set(map(subject_of, wizard.questions))


def settle(wizard, **answers):
    """Give each answer to all questions on its subject, until none of them is asked."""
    while subjects(wizard) & answers.keys():
        before = list(wizard.questions)
        unanswered = {"word": "?"}
        wizard.choose(*((unanswered | answers).get(subject_of(name), "") for name in before))
        assert list(wizard.questions) != before
    return wizard
