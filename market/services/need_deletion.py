"""Delete a request or tender that was entered by mistake."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from accounts.models import User
from accounts.registries.mistakes import delete_mistake
from market.models import Need
from market.notifications.message_kinds import ANNOUNCEMENT, CANCELLATION
from market.services.need_cases import has_case
from post.audience import audience, messages_about
from post.models import Message


def require_deletable(need: Need) -> None:
    """Bids refuse the deletion through their foreign key."""
    if has_case(need):
        text = _("This request has already been reported as case %(case)s.")
        raise ValidationError(text % {"case": need.case}, code="in_use")
    is_expected = need.is_open and any(person.was_told for person in audience(need, [ANNOUNCEMENT]))
    if is_expected or messages_about(need, [CANCELLATION]).filter(state=Message.State.WAITING).exists():
        text = _("Firms were told of this request. Withdraw it, and delete it once they have been notified.")
        raise ValidationError(text, code="announced")


@transaction.atomic
def delete_need(*, need: Need, by: User, why: str) -> None:
    """Raises ValidationError."""
    need = Need.objects.select_for_update().filter(pk=need.pk).first() or need
    require_deletable(need)
    delete_mistake(need, by=by, why=why)
