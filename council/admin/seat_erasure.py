"""The page that erases the contact details of a council member who has no account."""

from functools import partial

from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.utils.translation import gettext as _

from accounts.domain.current_user import signed_in_user
from accounts.forms.contact_erasure import ContactErasureForm
from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may
from core.admin.record_parts import admin_url
from council.models import Comment, Seat
from council.services.seat_erasure import COMMENTS, erase_seat_contacts, find_addresses, find_own_seats
from persian.direction import contact

MAY_ERASE = "council.change_seat"


@for_who_may(MAY_ERASE)
def seat_erase(request: HttpRequest, object_id: int) -> HttpResponse:
    seat = get_object_or_404(Seat, pk=object_id)
    own = find_own_seats(seat)
    labels = {address: contact(address) for address in find_addresses(own)}
    if seat.user_id is None and Comment.objects.filter(seat__in=own).exists():
        labels[COMMENTS] = _("Comments on agenda items (what was added to the minutes stays there)")

    def require_details() -> None:
        if not labels:
            text = _("There are no contact details to erase here. An account’s details are erased with the account.")
            raise ValidationError(text)

    return confirm_step(
        request,
        model=Seat,
        title=_("Erase personal data"),
        subject=seat,
        consequences=[
            _("The details are erased from this person’s seats and their history, and messages to them are emptied."),
            _("The name stays on the seat, in votes and in minutes, as a public record."),
            _("Earlier backups do not change."),
        ],
        check=require_details,
        form_class=partial(ContactErasureForm, labels=labels, ticked=[*find_addresses([seat.pk]), COMMENTS]),
        perform=partial(erase_seat_contacts, seat=seat, by=signed_in_user(request)),
        button=_("Remove permanently"),
        is_final=True,
        back=admin_url(seat),
        done=_("The personal data was erased."),
    )
