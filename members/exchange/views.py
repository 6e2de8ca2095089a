"""The pages of imports: send a file, watch it, see what it would do, write it."""

import time
import uuid

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from core.admin.pages import for_who_may, framed
from filing.services import claim_key
from members.exchange.columns import COLUMNS
from members.exchange.matching import answer, shown_job
from members.exchange.undo import UndoFirms
from members.models import ImportJob
from members.services.imports import (
    answer_import,
    approve_imported,
    ask_again,
    begin_import,
    confirm_import,
    drop_import,
    imported_by,
)
from persian.digits import localised
from post.tasks.leases import page_of
from spreadsheets.importing.wizard import FileForm, file_facts, undo_page
from spreadsheets.reading.limits import MAX_ROWS

State = ImportJob.State
APPROVING_FOR, APPROVED_AT_ONCE = 20, 200  # seconds of a request, and firms between two looks at the clock
TEMPLATE = "admin/members/import.html"
frame = framed(ImportJob)


@for_who_may("members.import_firm")
def import_add(request):
    """Send a file. The same page sent twice is one import."""
    form = FileForm(request.POST, request.FILES) if request.method == "POST" else FileForm()
    if request.method == "POST" and form.is_valid():
        try:
            job = begin(request, form.cleaned_data["file"])
        except ValidationError as refusal:
            form.add_error("file", refusal.messages)
        else:
            return redirect("admin:members_importjob_change", job.pk)
    return render(request, TEMPLATE, frame(request, title=_("Import firms")) | sending(form))


def sending(form):
    """Where a file is chosen: on the page that sends the first one, and on that of one with mistakes."""
    heads = [column.title for column in COLUMNS.values()]
    send_to = reverse("admin:members_importjob_add")
    return file_facts(form, MAX_ROWS) | {"key": uuid.uuid4().hex, "heads": heads, "send_to": send_to}


def begin(request, upload):
    """The file's import; on the second post of one page the first one's."""
    key, is_first = claim_key(key=f"import-{request.POST.get('key', '')[:40]}", action="import", user=request.user)
    newest = ImportJob.objects.filter(by=request.user, at__gte=key.claimed_at).order_by("at").first()
    return newest if newest and not is_first else begin_import(upload=upload, by=request.user)


@for_who_may("members.import_firm")
def import_job(request, pk):
    """How far a file is, what is wrong with it or what it would do; POST writes, drops or (staff) approves."""
    job = get_object_or_404(ImportJob.objects.visible_to(request.user).select_related("file", "by"), pk=pk)
    undo = UndoFirms(str(job.pk))
    if "undo" in request.GET:
        return undo_page(request, undo, TEMPLATE, frame(request, title=_("Firm import"), job=job))
    if request.method == "POST":
        take(request, job)
        return redirect("admin:members_importjob_change", job.pk)
    waiting = imported_by(job).count() if job.state == State.DONE else 0
    context = frame(
        request,
        title=_("Firm import"),
        job=job,
        waiting=waiting,
        written=undo.batches(request.user).first() if job.state == State.DONE else None,
        may_approve=waiting > 0 and request.user.has_perm("members.approve_firm"),
        states=State,
        **shown_job(job),
        **(sending(FileForm()) if job.state == State.REFUSED else {}),
    )
    return page_of(render(request, TEMPLATE, context), job)


def approve(request, job):
    """As many as one request has time for; the button stays for the others."""
    approved, end = 0, time.monotonic() + APPROVING_FOR
    while firms := imported_by(job).order_by("pk")[:APPROVED_AT_ONCE]:
        approved += approve_imported(firms=firms, by=request.user)
        if time.monotonic() > end:
            break
    messages.success(request, _("%(count)s firms are now members.") % {"count": localised(approved)})
    if left := imported_by(job).count():
        text = _("%(count)s firms are still pending. Click the button again to process them.")
        messages.warning(request, text % {"count": localised(left)})


def take(request, job):
    """Run the chosen act; a refusal is shown on the job's page."""
    act = request.POST.get("act")
    try:
        if act == "write":
            confirm_import(job=job, by=request.user)
        elif act == "answer":
            answer(request, job)
        elif act == "match":
            ask_again(job=job)
        elif act == "empty":
            answer_import(job=job, empties=True)
        elif act == "empty-ticked" and request.POST.getlist("cell"):
            answer_import(job=job, empties=request.POST.getlist("cell"))
        elif act == "drop":
            drop_import(job=job, by=request.user)
            messages.success(request, _("The file was discarded. Nothing was imported."))
        elif act == "approve" and request.user.has_perm("members.approve_firm"):
            approve(request, job)
        else:
            raise ValidationError(_("Choose an action."))
    except ValidationError as refusal:
        messages.error(request, " ".join(refusal.messages))
