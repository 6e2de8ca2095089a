"""Attach a proposal's generated papers, and store them when it closes.

Closing takes two steps. Its transaction saves a snapshot of what each paper says, and the PDF is made from that after
the commit. So a dry run writes no file, and a failing PDF refuses no vote.
"""

import logging
from dataclasses import asdict
from functools import partial

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from accounts.models import User
from council.models import AgendaItem, Decision, Meeting, MeetingFile
from council.registries import subjects
from council.registries.generated_papers import PaperContent, PaperSource, read_contents, typeset
from council.services.files import ADDED, REMOVED, drop_file, tell
from council.services.locks import hold_meeting, require_open
from filing.models import StoredFile, Withholding
from filing.services import record_change
from filing.uploads import keep_file
from persian.digits import localised
from post.tasks.failed_jobs import do_each

logger = logging.getLogger(__name__)

JOB = gettext_noop("store generated papers")
PDF = "application/pdf"


@transaction.atomic
def attach_generated(*, item: AgendaItem, source: PaperSource, by: User, is_shared: bool = True) -> list[MeetingFile]:
    """Add the source's papers that the item's undecided proposals lack, and return them. Raises ValidationError."""
    meeting = hold_meeting(item.meeting)
    require_open(meeting)
    attached = set(item.files.values_list("made_for", "generated_as"))
    added = []
    for proposal in item.decisions.undecided().order_by("pk"):
        for key, content in source.contents(proposal).items():
            if (proposal.pk, key) in attached:
                continue
            row = MeetingFile.objects.create(
                meeting=meeting,
                agenda_item=item,
                file=keep_file(typeset(key, content), content.name, PDF, by=by, is_sample=meeting.is_sample),
                caption=unused_caption(item, content.caption),
                is_shared=is_shared,
                made_for=proposal,
                generated_as=key,
                added_by=by,
            )
            tell(row, by, ADDED)
            added.append(row)
    return added


def unused_caption(item: AgendaItem, caption: str) -> str:
    """Two proposals of one item may both hold plans of the same year."""
    taken = set(item.files.values_list("caption", flat=True))
    numbered = (f"{caption} ({localised(number, 'fa')})" for number in range(2, len(taken) + 3))
    return next(one for one in (caption, *numbered) if one not in taken)


@transaction.atomic
def replace_with_generated(*, row: MeetingFile, source: PaperSource, by: User) -> None:
    """Put the source's papers in place of a file, shared as that was. Raises ValidationError."""
    hold_meeting(row.meeting)
    older = MeetingFile.objects.of_unknown_origin().select_related("agenda_item", "file").filter(pk=row.pk).first()
    if older is None or older.agenda_item is None:
        raise ValidationError(_("This file has already been replaced or removed."), code="gone")
    drop_file(row=older, by=by)
    for paper in attach_generated(item=older.agenda_item, source=source, by=by, is_shared=older.is_shared):
        copy_withholding(older.file, paper.file)


def snapshot_papers(proposal: Decision, by: User | None) -> None:
    """Fix what a proposal's live papers say. Call it under the meeting's lock, before the proposal closes or moves."""
    rows = list(MeetingFile.objects.live().filter(made_for=proposal).select_related("file", "meeting__year"))
    if not rows:
        return
    contents = read_or_nothing(proposal)
    for row in rows:
        if content := contents.get(row.generated_as):
            row.snapshot = asdict(content)
            row.save(update_fields=["snapshot"])
            transaction.on_commit(partial(try_storing, row, by))
        else:
            # Its plans were taken off the proposal, so the minutes must not show them.
            tell(row, by, REMOVED)
            row.delete()


def read_or_nothing(proposal: Decision) -> dict[str, PaperContent]:
    """The vote is recorded whatever happens here, and no paper is better than an outdated one."""
    try:
        with transaction.atomic():
            subjects.hold(proposal)
            return read_contents(proposal)
    except Exception:
        logger.exception("the papers of proposal %s could not be read", proposal.pk)
        return {}


def snapshot_meeting_papers(meeting: Meeting, by: User | None) -> None:
    for proposal in Decision.objects.filter(pk__in=meeting.files.live().values("made_for")).order_by("pk"):
        snapshot_papers(proposal, by)


def try_storing(row: MeetingFile, by: User | None) -> bool:
    try:
        store_snapshot(row, by)
    except Exception:
        logger.exception("paper %s could not be stored, and will be tried again", row.pk)
        return False
    return True


def store_snapshot(row: MeetingFile, by: User | None = None) -> None:
    """Replace the row's file with the PDF of its snapshot. Idempotent.

    The meeting's version stays, because nothing changes that somebody could be editing.
    """
    if not (row.snapshot and row.generated_as):
        return
    content = PaperContent(**row.snapshot)
    pdf = typeset(row.generated_as, content)
    with transaction.atomic():
        meeting = hold_meeting(row.meeting)
        current = MeetingFile.objects.select_related("file").filter(pk=row.pk).first()
        if current is None or current.snapshot != row.snapshot:
            return
        file = keep_file(pdf, content.name, PDF, by=by, is_sample=meeting.is_sample)
        copy_withholding(current.file, file)
        MeetingFile.objects.filter(pk=row.pk).update(file=file, snapshot=None)
        record_change(meeting, by=by, old=meeting.state, new="file stored", why=f"{file.name} SHA-256 {file.sha256}")


def store_pending() -> None:
    """The scheduled job that tries failed papers again."""
    do_each(JOB, MeetingFile.objects.pending().select_related("meeting"), store_snapshot, is_writing=False)


def store_current_versions(by: User | None) -> list[int]:
    """For a copy of the stored files: give each live or pending paper the PDF that a download would give now.

    Returns the ids of the files that are still outdated, because their PDF failed or their proposal has been emptied.
    """
    rows = MeetingFile.objects.live() | MeetingFile.objects.pending()
    papers = rows.select_related("meeting").order_by("pk")
    return [row.file_id for row in papers if not (snapshot_if_live(row) and try_storing(row, by))]


@transaction.atomic
def snapshot_if_live(row: MeetingFile) -> bool:
    """False if a live paper has nothing to say. It stays, because its plans may be put back."""
    hold_meeting(row.meeting)
    current = MeetingFile.objects.live().select_related("made_for").filter(pk=row.pk).first()
    if current is None:
        row.snapshot = MeetingFile.objects.filter(pk=row.pk).values_list("snapshot", flat=True).first()
        return True
    content = read_or_nothing(current.made_for).get(current.generated_as)
    if content is None:
        return False
    row.snapshot = asdict(content)
    row.save(update_fields=["snapshot"])
    return True


def require_stored(meeting: Meeting, by: User | None) -> None:
    """Minutes name each paper by its hash, so its PDF must exist before they are final. Raises ValidationError."""
    for row in meeting.files.pending():
        if not try_storing(row, by):
            text = _("The PDF of “%(paper)s” could not be made. Try again later, or remove it under “Files”.")
            raise ValidationError(text % {"paper": row}, code="paper")


def carry_papers(old: Decision, new: Decision, item: AgendaItem, by: User | None) -> None:
    """Store a moving proposal's papers at its old meeting, and give ``new``, which continues it, live ones at ``item``.

    Call it before the proposal or its linked items move. ``new`` may be the same row as ``old``.
    """
    snapshot_papers(old, by)
    rows = MeetingFile.objects.filter(made_for=old)
    present = set(item.files.filter(made_for=new).values_list("generated_as", flat=True))
    for row in rows.exclude(generated_as__in=present).select_related("file"):
        same = {
            name: getattr(row, name) for name in ("caption", "is_shared", "generated_as", "added_by_id", "added_at")
        }
        MeetingFile.objects.create(meeting=item.meeting, agenda_item=item, made_for=new, file=twin(row.file), **same)
    rows.exclude(agenda_item=item).update(made_for=None)


def twin(file: StoredFile) -> StoredFile:
    """The same bytes at another address, because the address of a live paper serves the current version."""
    same = {name: getattr(file, name) for name in ("sha256", "name", "content_type", "size", "is_sample")}
    copy: StoredFile = StoredFile.objects.create(**same)
    copy_withholding(file, copy)
    return copy


def copy_withholding(old: StoredFile, new: StoredFile) -> None:
    """What was withheld stays so in its next version."""
    for facts in Withholding.objects.filter(file=old).values("role", "reason", "at"):
        Withholding.objects.create(file=new, **facts)
