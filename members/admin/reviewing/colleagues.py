"""The secretariat removes a firm's representative, or undoes a removal."""

from collections.abc import Iterator

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.html import format_html
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.domain.current_user import signed_in_user
from accounts.domain.identity import require_same_person
from accounts.forms.same_person import SamePersonForm
from accounts.views.guards.closed_forms import closed_form
from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may
from members.models import Firm, Representative
from members.services.colleagues import STAFF_PERMISSION, remove_representative, restore_representative
from members.views.desk.colleagues import ReasonForm, loss_of_access
from members.views.desk.views import posted
from post.channels import can_send_messages

ACTIONS = {
    "remove": (remove_representative, gettext_lazy("Remove from the firm")),
    "restore": (restore_representative, gettext_lazy("Undo the removal")),
}


class RepresentativeForm(SamePersonForm):
    reason = ReasonForm.base_fields["reason"]


@for_who_may(STAFF_PERMISSION)
def change_representative(request: HttpRequest, pk: int, act: str) -> HttpResponse:
    if act not in ACTIONS:
        raise Http404
    service, title = ACTIONS[act]
    row = get_object_or_404(Representative.objects.select_related("firm", "user", "removed_by"), pk=pk)
    form = ReasonForm(posted(request))
    back = reverse("admin:members_firm_change", args=[row.firm_id])
    if act == "remove" and not row.is_current:
        return closed_form(request, _("This person no longer represents the firm."), back=back, form=form)
    if act == "restore" and not Representative.objects.restorable().filter(pk=pk).exists():
        reason = _("This removal cannot be undone because the person has already rejoined or their account is closed.")
        return closed_form(request, reason, back=back, form=form)

    def perform(reason: str, same_person: str) -> None:
        if act == "restore" and row.user.former_names:  # otherwise the page names the person who was removed
            require_same_person(row.user, row.user.full_name, same_person)
        service(representative=row, by=signed_in_user(request), reason=reason).report(request)

    return confirm_step(
        request,
        model=Firm,
        title=title,
        subject=f"{row.user} · {row.firm}",
        consequences=effects(row),
        form_class=RepresentativeForm,
        perform=perform,
        back=back,
        done=_("Saved."),
    )


def effects(row: Representative) -> Iterator[str]:
    if not row.is_current:
        yield format_html(_("Removed by <bdi>%(by)s</bdi>:") % {"by": "{}"} + " {}", row.removed_by, row.removal_reason)
        yield _("This person will regain full access to the firm.")
        return
    yield loss_of_access(row)
    if can_send_messages() and not row.firm.representatives.current().exclude(pk=row.pk).exists():
        yield _(
            "No one else represents this firm. To get access, someone will have to register it again and be added "
            "during the review."
        )
