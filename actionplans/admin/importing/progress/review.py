"""The page on which the supervisor verifies an import's reports and readings together."""

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from accounts.domain.current_user import signed_in_user
from actionplans.admin.desks.queue import Queue
from actionplans.admin.desks.verify import with_public_link
from actionplans.hooks.queues import address
from actionplans.importing.undo import UndoProgress
from actionplans.models import Verification
from actionplans.services import verify_import
from actionplans.services.progress_imports import verify_imported_readings
from core.admin.pages import REFUSED, for_who_may, framed
from council.models import ProgramYear
from filing.models import ImportBatch
from persian.digits import localised

frame = framed(Verification)


@for_who_may("actionplans.verify_progress")
def import_review(request: HttpRequest, pk: int) -> HttpResponse:
    batch = get_object_or_404(ImportBatch.objects.select_related("by"), pk=pk, kind=UndoProgress.kind)
    year = get_object_or_404(ProgramYear, year=batch.subject)
    queue_url = address("admin:actionplans_verify_desk", year)
    is_post = request.method == "POST"
    ticked = find_ticked(request, "entry", batch.created)
    ticked_readings = find_ticked(request, "reading", batch.attached)
    if is_post:
        try:
            verify(request, batch, ticked, ticked_readings)
        except ValidationError as refusal:
            messages.error(request, " ".join(refusal.messages))
        else:
            return redirect(queue_url)
    waiting = Queue(year, user=request.user).items
    ids = {True: set(batch.created), False: set(batch.attached)}
    items = [item for item in waiting if item.pk in ids[item.is_percent]]
    entries = [item for item in items if item.is_percent]
    readings = [item for item in items if not item.is_percent]
    context = frame(
        request,
        title=_("Review imported progress"),
        batch=batch,
        items=items,
        entries=sorted(entries, key=lambda item: (item.plan.number, item.row.activity.number)),
        readings=sorted(readings, key=lambda item: (item.plan.number, item.row.indicator.number)),
        as_of=max((item.row.as_of for item in items), default=None),
        ticked=ticked,
        ticked_readings=ticked_readings,
        is_own=batch.by_id == request.user.pk,
        queue_url=queue_url,
    )
    return render(request, "admin/actionplans/import_review.html", context, status=REFUSED if is_post else 200)


def find_ticked(request: HttpRequest, name: str, ids: list[int]) -> set[int]:
    """All rows start ticked."""
    posted = set(request.POST.getlist(name))
    return {one for one in ids if request.method != "POST" or str(one) in posted}


def verify(request: HttpRequest, batch: ImportBatch, ticked: set[int], ticked_readings: set[int]) -> None:
    if not (ticked or ticked_readings):
        raise ValidationError(_("No rows are selected."))
    by = signed_in_user(request)
    with transaction.atomic():
        count = len(verify_import(batch=batch, ids=ticked, by=by))
        readings = len(verify_imported_readings(batch=batch, ids=ticked_readings, by=by))
    if count:
        text = ngettext("%(count)s report was verified.", "%(count)s reports were verified.", count)
        url = reverse("reports:year_detail", args=[batch.subject])
        messages.success(request, with_public_link(text % {"count": localised(count)}, url))
    if readings:
        text = ngettext("%(count)s reading was verified.", "%(count)s readings were verified.", readings)
        messages.success(request, text % {"count": localised(readings)})
    if others := len(ticked) + len(ticked_readings) - count - readings:
        text = ngettext(
            "%(count)s report had already been reviewed, replaced or undone, and was not changed.",
            "%(count)s reports had already been reviewed, replaced or undone, and were not changed.",
            others,
        )
        messages.warning(request, text % {"count": localised(others)})
