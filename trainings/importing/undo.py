"""Undoing an import of a course's people."""

from collections.abc import Iterator
from typing import Any

from django.db.models import Q
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.models import User
from filing.models import ImportBatch
from post.outcome import if_all_sent_lazy
from spreadsheets.importing.undo import Undo, dependents, in_chunks
from trainings.models import Course, Enrolment, EnrolmentRequest, Learner
from trainings.services.places import lock_course, withdraw


class UndoEnrolments(Undo[User]):
    kind = "people"
    effect = if_all_sent_lazy(
        gettext_lazy(
            "Each enrolment will be withdrawn and the people notified. The freed places go to the waiting list."
        ),
        gettext_lazy("Each enrolment will be withdrawn. The freed places go to the waiting list."),
    )

    def __init__(self, course: Course) -> None:
        super().__init__(str(course.pk))
        self.course = course

    def rows(self, batch: ImportBatch) -> Any:
        return self.course.enrolments.filter(pk__in=batch.created).exclude(state__in=Enrolment.OVER)

    def lock(self, batch: ImportBatch) -> None:
        self.course = lock_course(self.course)

    def obstacles(self, batch: ImportBatch) -> Iterator[str]:
        if self.course.state not in (Course.State.OPEN, Course.State.RUNNING):
            yield _("The course status is “%(state)s”.") % {"state": self.course.get_state_display()}
        for row in self.rows(batch).filter(state__in=Enrolment.ENDED_WITH_RESULT).select_related("learner"):
            yield _("“%(row)s” already has a result for this course.") % {"row": row.learner}
        ids = list(self.rows(batch).values_list("pk", flat=True))
        yield from dependents(Enrolment, ids, own=[Enrolment, EnrolmentRequest])

    def undo(self, batch: ImportBatch, *, by: User, reason: str) -> None:
        """From the end of the queue, so that nobody of the file is offered a place on the way."""
        for row in self.rows(batch).order_by("-number"):
            withdraw(enrolment=row, by=by, why=reason, fee_stands=False)


def renamable(ids: list[int]) -> set[int]:
    """Of these learners those whom only undone imports enrolled, so that a corrected file may correct their names."""
    batches = ImportBatch.objects.filter(kind=UndoEnrolments.kind, undone_at__isnull=False) if ids else ()
    undone = {pk for batch in batches for pk in batch.created}
    found: set[int] = set()
    for chunk in in_chunks(ids if undone else []):
        without_account = Learner.objects.filter(pk__in=chunk, user=None)
        rows = list(Enrolment.objects.filter(learner__in=without_account).values_list("learner_id", "pk"))
        found |= {learner for learner, _pk in rows} - {learner for learner, pk in rows if pk not in undone}
    return found


def correct_names(names: dict[str, str]) -> None:
    """Rename learners whom only undone imports enrolled. ``names``: the new file's, by email or mobile number."""
    known = Learner.objects.filter(Q(email__in=names) | Q(mobile__in=names)).in_bulk()
    for learner in (known[pk] for pk in sorted(renamable(list(known)))):
        learner.full_name = names.get(learner.email or "") or names[learner.mobile]
        learner.save()
