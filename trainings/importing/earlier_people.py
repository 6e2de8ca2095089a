"""A course's list names somebody who has withdrawn, or was erased."""

from django.utils.translation import gettext as _

from spreadsheets.importing.earlier_rows import EarlierRows, Identity, remember_rows
from trainings.domain.namesakes import name_key
from trainings.importing.person import Person
from trainings.importing.undo import UndoEnrolments
from trainings.models import Course, Enrolment


class EarlierPeople:
    """Asks about each row that would add what the course had before. Three queries at most."""

    def __init__(self, course: Course) -> None:
        self.course = course
        self.earlier = EarlierRows(UndoEnrolments.kind)
        self.enrolled_names: set[str] = set()
        self.withdrawn_names: set[str] = set()
        self.withdrawn_learners: set[int] = set()
        for pk, state, learner, name in course.enrolments.values_list("pk", "state", "learner", "learner__full_name"):
            if state not in Enrolment.OVER:
                self.enrolled_names.add(name_key(name))
            elif state == Enrolment.State.WITHDRAWN and pk not in self.earlier.undone_ids:
                self.withdrawn_names.add(name_key(name))
                self.withdrawn_learners.add(learner)

    def may_add(self, person: Person) -> bool:
        """False only if the user chose to skip the row."""
        if person.entry or not self.course.is_open:
            return True
        name = name_key(person.full_name)
        by_name: Identity = (self.course.pk, name)
        by_details: Identity = (*by_name, *person.contacts, person.code, person.firm_name)
        # A fuller list has more details than the first. The name alone tells, unless it may be that of a namesake.
        is_told_by_name = name not in self.enrolled_names
        identities = [by_details, by_name] if is_told_by_name else [by_details]
        ending = ""
        has_withdrawn_name = is_told_by_name and name in self.withdrawn_names
        if has_withdrawn_name or person.learner in self.withdrawn_learners:  # the list may spell the name otherwise
            ending = _("“%(name)s” was on this course, and has withdrawn.") % {"name": person.full_name}
        is_wanted = self.earlier.is_wanted(person.line, person.full_name, *identities, ending=ending)
        if is_wanted:
            remember_rows(person.line.checked, by_name, by_details)
        return is_wanted
