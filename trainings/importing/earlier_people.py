"""A course's list is uploaded again after somebody has withdrawn, was erased, or lost a detail that it gave them."""

from spreadsheets.importing.earlier_rows import EarlierRows, Identity, remember_rows
from trainings.domain.namesakes import name_key
from trainings.importing.person import Person
from trainings.importing.undo import UndoEnrolments
from trainings.models import Course, Enrolment


def without_unwanted(people: list[Person], course: Course) -> list[Person]:
    """Ask about each row that would add what an earlier list added, and leave out those that the user skips."""
    earlier = EarlierRows(UndoEnrolments.kind)
    entries = course.enrolments.exclude(state__in=Enrolment.OVER)
    enrolled_names = set(map(name_key, entries.values_list("learner__full_name", flat=True)))
    return [one for one in people if may_add(one, course, earlier, enrolled_names)]


def may_add(person: Person, course: Course, earlier: EarlierRows, enrolled_names: set[str]) -> bool:
    is_new = course.is_open and person.entry is None
    if not (is_new or person.adds_contact or person.adds_firm):
        return True
    name = name_key(person.full_name)
    by_name: Identity = (course.pk, name)
    by_details: Identity = (*by_name, *person.contacts, person.code, person.firm_name)
    # A fuller list has more details than the first. The name alone tells, unless it may be that of a namesake.
    identities = [by_details, by_name] if is_new and name not in enrolled_names else [by_details]
    is_wanted = earlier.is_wanted(person.line, person.full_name, *identities)
    if is_wanted:
        remember_rows(person.line.checked, by_name, by_details)
    return is_wanted
