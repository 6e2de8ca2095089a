"""Learners who may be meant by a name alone."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass

from django.conf import settings
from django.db.models import Func, Value
from django.db.models.functions import Lower, Replace
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from persian.direction import isolate
from persian.text import ZWNJ, normalise, search_key
from trainings.models import Course, Enrolment, Learner

FOLDED = {" ": "", ZWNJ: "", "آ": "ا", "أ": "ا", "ؤ": "و", "ئ": "ی", "ة": "ه"}  # ``name_key``, as far as SQL needs it


@dataclass(frozen=True)
class Namesake:
    """``enrolment``: the learner's newest in the course at hand, or else in any."""

    enrolment: Enrolment
    is_in_course: bool

    @property
    def learner(self) -> Learner:
        return self.enrolment.learner

    @property
    def answer(self) -> str:
        """The label of the choice that means this person."""
        details = [self.enrolment.course, self.enrolment.firm, self.learner.email or self.learner.mobile]
        words = {"name": isolate(self.learner), "details": _(", ").join(map(isolate, filter(None, details)))}
        return _("Yes: %(name)s (%(details)s)") % words


def name_key(name: str) -> str:
    """«علی رضا» and «علیرضا» are one name."""
    return str(search_key(name).replace(" ", ""))


def find_namesakes(course: Course, names: Iterable[str]) -> dict[str, list[Namesake]]:
    """By ``name_key``, with everyone in the course. Those who hold a place there come first. Two queries."""
    wanted = {normalise(name).lower().translate(str.maketrans(FOLDED)) for name in names}
    joined_name: Func = Lower("full_name")
    for letter, plain in FOLDED.items():
        joined_name = Replace(joined_name, Value(letter), Value(plain))
    learners = Learner.objects.alias(joined_name=joined_name).filter(joined_name__in=wanted)
    rows = Enrolment.objects.select_related("learner", "course", "firm").order_by("pk")
    newest = {row.learner_id: row for row in (*rows.filter(learner__in=learners), *rows.filter(course=course))}
    found = defaultdict(list)
    for row in sorted(newest.values(), key=lambda row: (row.course_id != course.pk, row.state in Enrolment.OVER)):
        is_enrolled = row.course_id == course.pk and row.state not in Enrolment.OVER
        found[name_key(row.learner.full_name)].append(Namesake(row, is_enrolled))
    return found


def new_learner(full_name: str) -> Learner:
    """Unsaved. Raises ValidationError."""
    learner = Learner(full_name=full_name, language=get_language() or settings.LANGUAGE_CODE)
    learner.clean_fields()
    return learner


def duplicate_warning(namesakes: Iterable[Namesake]) -> str:
    """For someone with contact details or a firm, who may already be in the course by name alone; or empty."""
    enrolled = (one.enrolment for one in namesakes if one.is_in_course)
    if all(row.firm_id or row.learner.addresses for row in enrolled):
        return ""
    return _(
        "Someone with this name is already on the course, without contact details or a firm. If it is the same person, "
        "keep only one of the two. You can add contact details on a person’s own page."
    )
