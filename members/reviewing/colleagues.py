"""The secretariat removes a firm's representative, or undoes a removal."""

from typing import Any

from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.closed_forms import closed_form
from core.admin.pages import REFUSED, for_who_may
from core.forms.errors import refusal_in
from members.desk.colleagues import ReasonForm
from members.models import Representative
from members.reviewing.views import frame, posted
from members.services.colleagues import STAFF_PERMISSION, remove_representative, restore_representative

ACTIONS = {
    "remove": (remove_representative, gettext_lazy("Remove from the firm")),
    "restore": (restore_representative, gettext_lazy("Undo the removal")),
}


@for_who_may(STAFF_PERMISSION)
def change_representative(request: Any, pk: int, act: str) -> HttpResponse:
    if act not in ACTIONS:
        raise Http404
    service, title = ACTIONS[act]
    row = get_object_or_404(Representative.objects.select_related("firm", "user", "removed_by"), pk=pk)
    form, back = ReasonForm(posted(request)), reverse("admin:members_firm_change", args=[row.firm_id])
    if act == "remove" and not row.is_current:
        return closed_form(request, _("This person no longer represents the firm."), back=back, form=form)
    if act == "restore" and not Representative.objects.restorable().filter(pk=pk).exists():
        reason = _("This removal cannot be undone because the person has already rejoined or their account is closed.")
        return closed_form(request, reason, back=back, form=form)
    if form.is_valid():
        with refusal_in(form, at_fields=True):
            outcome = service(representative=row, by=request.user, **form.cleaned_data)
            messages.success(request, _("Saved."))
            outcome.report(request)
            return redirect(back)
    is_last = not row.firm.representatives.current().exclude(pk=pk).exists()
    context = frame(request, title=title, firm=row.firm, row=row, form=form, act=act, is_last=is_last)
    return render(request, "admin/members/representative.html", context, status=REFUSED if form.errors else 200)
