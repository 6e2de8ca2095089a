"""The page on which the supervisor verifies an import's reports together."""

from django.contrib import messages
from django.core.exceptions import ValidationError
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
    ids = set(batch.created)
    is_post = request.method == "POST"
    posted = set(request.POST.getlist("entry"))
    ticked = {one for one in ids if str(one) in posted} if is_post else ids
    if is_post:
        try:
            verify(request, batch, ticked)
        except ValidationError as refusal:
            messages.error(request, " ".join(refusal.messages))
        else:
            return redirect(queue_url)
    items = [item for item in Queue(year, user=request.user).items if item.is_percent and item.pk in ids]
    context = frame(
        request,
        title=_("Review imported progress"),
        batch=batch,
        items=sorted(items, key=lambda item: (item.plan.number, item.row.activity.number)),
        as_of=max((item.row.as_of for item in items), default=None),
        ticked=ticked,
        is_own=batch.by_id == request.user.pk,
        queue_url=queue_url,
    )
    return render(request, "admin/actionplans/import_review.html", context, status=REFUSED if is_post else 200)


def verify(request: HttpRequest, batch: ImportBatch, ticked: set[int]) -> None:
    if not ticked:
        raise ValidationError(_("No rows are selected."))
    count = len(verify_import(batch=batch, ids=ticked, by=signed_in_user(request)))
    if count:
        text = ngettext("%(count)s report was verified.", "%(count)s reports were verified.", count)
        url = reverse("reports:year_detail", args=[batch.subject])
        messages.success(request, with_public_link(text % {"count": localised(count)}, url))
    if others := len(ticked) - count:
        text = ngettext(
            "%(count)s report had already been reviewed, replaced or undone, and was not changed.",
            "%(count)s reports had already been reviewed, replaced or undone, and were not changed.",
            others,
        )
        messages.warning(request, text % {"count": localised(others)})
