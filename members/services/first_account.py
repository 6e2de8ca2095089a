"""A member's first account, in a portal that cannot send it an invitation."""

from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import QuerySet
from django.utils.translation import gettext as _

from accounts.domain.roles import FIRM_REPRESENTATIVE
from accounts.models import User
from accounts.services import give_role, open_account
from filing.services import record_change
from members.domain.matching import match_key
from members.models import Firm, Representative
from members.services.states import lock_firm
from post.channels import can_send_messages

# The account opens the firm's sealed bids, so it is left to those who can open any account anyway.
ADMINISTER = ("accounts.add_user", "accounts.change_user", "auth.change_group")


def unrepresented(firms: Any) -> QuerySet[Firm]:
    people = Representative.objects.current().filter(user__is_active=True)
    members: QuerySet[Firm] = firms.active().exclude(pk__in=people.values("firm"))
    return members


def require_no_messages() -> None:
    if can_send_messages():
        raise ValidationError(_("The portal sends invitations itself. Invite the contact from the member’s page."))


@transaction.atomic
def create_member_account(*, firm: Firm, full_name: str, contact: str, by: User) -> User:
    """Make a person the firm's only representative, with a new account unless they have one. Raises ValidationError."""
    require_no_messages()
    firm = lock_firm(firm)
    if not unrepresented(Firm.objects.filter(pk=firm.pk)).exists():
        raise ValidationError(_("This is not possible for this member now."))
    user: User | None = User.objects.find(contact)
    if user is None:
        user = open_account(identifier=contact, full_name=full_name, is_proved=False)
        user.language = firm.language
        user.save(update_fields=["language"])
    elif not user.is_active:
        raise ValidationError({"contact": _("This account is closed.")})
    elif match_key(user.full_name) != match_key(full_name):  # a mistyped number must not let a stranger in
        text = _("This belongs to the account of “%(name)s”. To use that account, enter the same name.")
        raise ValidationError({"contact": text % {"name": user.full_name}})
    Representative.objects.create(firm=firm, user=user)
    give_role(user=user, role=FIRM_REPRESENTATIVE, by=by)
    record_change(firm, by=by, old="", new="representative joined", why=user.key)
    return user
