"""An import of firms keeps its file, and shows some of its rows, for thirty days or until somebody in it is erased."""

import json
import re
from collections.abc import Collection, Iterable
from typing import Any

from django.utils import timezone

from filing.content import forget_content
from members.models import Firm, FirmReview, ImportJob
from persian.contacts import mobile_of
from persian.text import search_key

State = ImportJob.State
NAMES = ("name", "name_en")
SUBSCRIBER_DIGITS = 10  # of a mobile number, without 0 or +98


def forget_rows(job: ImportJob, *, findings: dict[str, Any] | None = None) -> None:
    """For a locked job that is not running. The job stays; the file's bytes go once that is committed."""
    file = job.file
    if job.state in (State.READY, State.MATCHING):
        job.state = State.DROPPED
        job.ended_at = timezone.now()
    job.file = None
    job.preview = []
    job.problems = []
    job.findings = findings
    job.answers = None
    job.save(update_fields=["state", "ended_at", "file", "preview", "problems", "findings", "answers"])
    if file:
        file.delete()
        forget_content([file])


def erase_from_imports(firm_ids: Collection[int], details: Iterable[str]) -> None:
    """Forget the rows of the imports that brought these firms, or whose page shows one of these names or addresses."""
    brought = FirmReview.objects.filter(firm__in=firm_ids, act=FirmReview.Act.IMPORTED)
    sources = set(brought.values_list("note", flat=True))
    patterns = [compile_detail(detail) for detail in set(details) if search_key(detail)]
    for job in ImportJob.objects.select_for_update().exclude(file=None).exclude(state__in=ImportJob.OPEN):
        shown = search_key(json.dumps([job.preview, job.problems, job.findings, job.answers], ensure_ascii=False))
        if str(job.pk) in sources or any(pattern.search(shown) for pattern in patterns):
            given = (job.findings or {}).get("given")  # “Approve all” asks for consent unless the file had a column
            forget_rows(job, findings={"given": given} if given else None)


def erase_producer_from_imports(firm_ids: Collection[int]) -> None:
    """A producer's name is personal too. Call it while the history still has the details."""
    versions = Firm.history.filter(id__in=firm_ids).values_list(*NAMES, *Firm.CONTACTS)
    erase_from_imports(firm_ids, (detail for version in versions for detail in version))


def compile_detail(detail: str) -> re.Pattern[str]:
    """A page shows cells as they were typed, so a number may have gaps. A name counts only as whole words."""
    if mobile := mobile_of(detail):
        return re.compile(r"\W?".join(mobile[-SUBSCRIBER_DIGITS:]))
    return re.compile(rf"(?<!\w){re.escape(search_key(detail))}(?!\w)")
