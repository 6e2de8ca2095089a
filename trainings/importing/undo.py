"""Undoing an import of a course's people."""

from collections.abc import Collection, Iterator, Mapping
from typing import Any

from django.db.models import Q
from django.utils.crypto import salted_hmac
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.models import User
from filing.models import ImportBatch
from post.outcome import if_all_sent_lazy
from spreadsheets.importing.undo import Undo, dependents, in_chunks
from trainings.models import Course, Enrolment, EnrolmentRequest, Learner
from trainings.services.details import find_charged, lock_entries, remove_contacts, remove_firms
from trainings.services.non_members import set_non_members
from trainings.services.places import withdraw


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

    def effect_of(self, batch: ImportBatch) -> str:
        effects = [str(self.effect)] if batch.created else []
        if batch.changed:
            effects.append(_("The firms and contact details that the file added will be removed, without a message."))
        return " ".join(effects)

    def changes(self, batch: ImportBatch) -> list[tuple[Enrolment, dict[str, Any]]]:
        entries = self.course.enrolments.filter(pk__in=list(batch.changed)).select_related("learner")
        return [(entry, batch.changed[str(entry.pk)]) for entry in entries]

    def with_added_firms(self, batch: ImportBatch) -> list[Enrolment]:
        return [entry for entry, change in self.changes(batch) if change["firm"]]

    def added_contacts(self, batch: ImportBatch) -> dict[int, str]:
        """By learner ID. A contact that was corrected or erased since is not among them."""
        return {
            entry.learner_id: contact
            for entry, change in self.changes(batch)
            for contact in (entry.learner.email, entry.learner.mobile)
            if contact and fingerprint(contact) == change["contact"]
        }

    def lock(self, batch: ImportBatch) -> None:
        self.course, _entries = lock_entries(self.course, list(self.added_contacts(batch)))

    def obstacles(self, batch: ImportBatch) -> Iterator[str]:
        if batch.created and self.course.state not in (Course.State.OPEN, Course.State.RUNNING):
            yield _("The course status is “%(state)s”.") % {"state": self.course.get_state_display()}
        for row in self.rows(batch).filter(state__in=Enrolment.ENDED_WITH_RESULT).select_related("learner"):
            yield _("“%(row)s” already has a result for this course.") % {"row": row.learner}
        ids = list(self.rows(batch).values_list("pk", flat=True))
        yield from dependents(Enrolment, ids, own=[Enrolment, EnrolmentRequest])
        entries = self.with_added_firms(batch)
        charged = find_charged(self.course, entries)
        for entry in entries:
            if entry.pk in charged:
                yield _("Removing the firm of “%(row)s” would change who pays their fee.") % {"row": entry.learner}
        for learner in find_reliant(self.added_contacts(batch), batch):
            text = _("A later record relies on the contact details of “%(row)s”. Correct them on the person’s page.")
            yield text % {"row": learner}

    def undo(self, batch: ImportBatch, *, by: User, reason: str) -> None:
        """From the end of the queue, so that nobody of the file is offered a place on the way."""
        for row in self.rows(batch).order_by("-number"):
            withdraw(enrolment=row, by=by, why=reason, fee_stands=False)
        remove_firms(course=self.course, entries=self.with_added_firms(batch), by=by)
        marked = [entry for entry, change in self.changes(batch) if change.get("non_member")]
        set_non_members(self.course, marked, are_non_members=False, by=by)
        remove_contacts(contacts=self.added_contacts(batch), by=by)


def describe_changes(
    course: Course, contacts: Mapping[int, str], firms: Collection[int], non_members: Collection[int]
) -> list[tuple[Enrolment, dict[str, Any]]]:
    """What an import added to each entry, for ``Written.changed``. The arguments name learners by ID."""
    entries = course.enrolments.filter(learner__in={*contacts, *firms, *non_members}).exclude(state__in=Enrolment.OVER)
    changes = []
    for entry in entries:
        contact = contacts.get(entry.learner_id)
        change = {
            "firm": entry.learner_id in firms,
            "non_member": entry.learner_id in non_members,
            "contact": fingerprint(contact) if contact else "",
        }
        changes.append((entry, change))
    return changes


def fingerprint(contact: str) -> str:
    """An import's record outlives the erasure of a person, so it does not hold the contact itself."""
    return salted_hmac("trainings.added_contact", contact, algorithm="sha256").hexdigest()


def find_reliant(contacts: Mapping[int, str], batch: ImportBatch) -> list[Learner]:
    """The learners who need their added contact.

    They have an account or a newer enrolment, or only it tells them from a namesake whom their firm has sent since.
    """
    newer = Enrolment.objects.filter(learner__in=contacts, enrolled_at__gt=batch.at).exclude(state__in=Enrolment.OVER)
    enrolled = set(newer.values_list("learner", flat=True))
    learners = Learner.objects.filter(pk__in=contacts)
    by_name = Learner.objects.filter(
        added_by_firm__in=learners.values("added_by_firm"), email=None, mobile=None, user=None
    )
    namesakes = set(by_name.values_list("added_by_firm", "full_name"))
    reliant = []
    for learner in learners:
        has_one_contact = not (learner.email and learner.mobile)
        is_told_apart = has_one_contact and (learner.added_by_firm_id, learner.full_name) in namesakes
        if learner.user_id or learner.pk in enrolled or is_told_apart:
            reliant.append(learner)
    return reliant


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
        learner.full_name = names.get(learner.email or "") or names[learner.mobile or ""]
        learner.save()
