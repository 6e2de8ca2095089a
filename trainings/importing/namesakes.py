"""Decide whom a row with only a name means. Within the course the name decides; otherwise the user does."""

import hashlib
from dataclasses import dataclass

from django.utils.translation import gettext as _

from persian.digits import localised
from persian.direction import isolate
from spreadsheets.importing.findings import place_of
from spreadsheets.importing.rows import MOST_ASKED, ROW_ANSWER
from spreadsheets.importing.spec import Answers, Checked, Missing
from trainings.domain.namesakes import Namesake, duplicate_warning, find_namesakes, name_key, new_learner
from trainings.importing.person import Person
from trainings.models import Course

YES = "yes"
NO = "no"
ONE_BY_ONE = "each"


@dataclass(frozen=True)
class Doubt:
    """A row whose name is also in the row ``twin``, or belongs to ``known`` learners who are not in the course."""

    person: Person
    twin: Person | None
    known: list[Namesake]

    def __str__(self) -> str:
        where = row_of(self.twin) if self.twin else self.known[0].enrolment.course
        return f"{isolate(self.person.full_name)} ({isolate(where)})"

    @property
    def matches(self) -> dict[str, str]:
        """The answers that mean “the same person”, with their labels."""
        if self.twin:
            return {
                YES: _("Yes: %(name)s (%(details)s)")
                % {"name": isolate(self.twin.full_name), "details": row_of(self.twin)}
            }
        return {str(one.learner.pk): one.answer for one in self.known}

    @property
    def key(self) -> str:
        line = self.person.line
        return repr((line.sheet.name, line.row, self.person.full_name, list(self.matches)))


def row_of(person: Person) -> str:
    return place_of(person.line.sheet.name, [person.line.row])


def identify_by_name(people: list[Person], course: Course, checked: Checked, answers: Answers) -> list[Person]:
    """Identify the rows, or add questions to ``checked``. Returns the rows without those that repeat another."""
    doubts = find_doubts(people, course)
    for_all = ask_about_all(doubts, checked, answers) if len(doubts) > 1 else ONE_BY_ONE
    for doubt in doubts if for_all else ():
        answer = answer_for(doubt, for_all, checked, answers)
        if answer == NO:
            doubt.person.identify(new_learner(doubt.person.full_name))
        elif answer == YES:
            doubt.person.line.skip(_("The same person is in another row, as you chose."))
        elif answer:
            doubt.person.identify(next(one.learner for one in doubt.known if str(one.learner.pk) == answer))
    return [one for one in people if one.named or not one.has_name_only]


def find_doubts(people: list[Person], course: Course) -> list[Doubt]:
    """Identify the rows that need no question. Each learner of the course accounts for one row."""
    by_name = [one for one in people if one.has_name_only]
    others = [one for one in people if not one.has_name_only]
    namesakes = find_namesakes(course, [one.full_name for one in by_name])
    for one in others:
        if warning := duplicate_warning(namesakes[name_key(one.full_name)]):
            one.line.warn(warning)
    seen = {name_key(one.full_name): one for one in others}
    taken = {one.learner for one in others}
    doubts = []
    for one in by_name:
        key = name_key(one.full_name)
        known = namesakes[key]
        while known and known[0].learner.pk in taken:
            known.pop(0)
        if known and known[0].is_in_course:
            one.identify(known.pop(0).learner)
        elif known or key in seen:
            doubts.append(Doubt(one, seen.get(key), known))
        else:
            one.identify(new_learner(one.full_name))
        seen.setdefault(key, one)
    return doubts


def ask_about_all(doubts: list[Doubt], checked: Checked, answers: Answers) -> str:
    choices = {YES: _("Yes, all of them"), NO: _("No, none of them"), ONE_BY_ONE: _("Let me answer for each")}
    names = _("; ").join(map(str, doubts[:MOST_ASKED])) + (" …" if len(doubts) > MOST_ASKED else "")
    text = _("%(count)s names are already on record or appear twice: %(names)s")
    hint = text % {"count": localised(len(doubts)), "names": names}
    return ask(
        Missing(name_of(doubts), _("Are these the same people?"), tuple(choices.items()), hint), checked, answers
    )


def answer_for(doubt: Doubt, for_all: str, checked: Checked, answers: Answers) -> str:
    """“Yes to all” cannot choose between two known people of one name."""
    if for_all == NO:
        return NO
    if for_all == YES and len(doubt.matches) == 1:
        return next(iter(doubt.matches))
    choices = (*doubt.matches.items(), (NO, _("No, this is someone else.")))
    title = f"{isolate(doubt.person.full_name)}: {_('Is this the same person?')}"
    return ask(Missing(name_of([doubt]), title, choices, row_of(doubt.person)), checked, answers)


def name_of(doubts: list[Doubt]) -> str:
    """A question's name, so that its answer holds only for the people that it showed."""
    return ROW_ANSWER + hashlib.sha256("".join(doubt.key for doubt in doubts).encode()).hexdigest()[:16]


def ask(question: Missing, checked: Checked, answers: Answers) -> str:
    """Empty while it is unanswered."""
    answer = answers.values.get(question.name, "")
    if answer in dict(question.choices):
        return answer
    if len(checked.missing) < MOST_ASKED:
        checked.ask(question)
    return ""
