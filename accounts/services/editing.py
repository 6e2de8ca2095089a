"""Audit an administrator's changes to a user and notify that user."""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from typing import Any

from django.contrib.auth.models import Group
from django.db import transaction
from django.utils import translation
from django.utils.text import get_text_list
from django.utils.translation import gettext as _

from accounts.domain import roles
from accounts.domain.access import follow_roles
from accounts.domain.verified_addresses import can_get_code, is_reachable, message_address, proved_addresses
from accounts.models import User, placeholder_address
from accounts.notifications import letters
from accounts.notifications.invitations import tell_appointed
from accounts.registries import closures
from accounts.services import ROLE_TAKEN
from accounts.services.identity import ADDRESS_REMOVED
from accounts.services.proof import note_new_addresses, note_unverified, settle_addresses
from accounts.services.sessions import end_sessions
from filing.services import record_change
from post.models import Message

FLAGS = {
    "is_staff": ("desk opened", "desk closed"),
    "is_superuser": ("all rights given", "all rights taken"),
    "is_active": ("account opened", "account closed"),
}


def facts_of(user: User | None) -> dict[str, Any]:
    """A snapshot of the user for comparison; defaults for a new user."""
    if user is None:
        return {"groups": set(), "is_active": True}
    fields = ["full_name", "email", "mobile", *FLAGS]
    return {name: getattr(user, name) for name in fields} | {
        "groups": set(user.groups.values_list("name", flat=True)),
        "proved": proved_addresses(user),
    }


@transaction.atomic
def settle_edit(user: User, before: dict[str, Any], by: User) -> Message | None:
    """Audit changed roles and rights, mark new addresses as unverified, and notify the user.

    Returns the invitation or appointment that was queued, if any.
    """
    user.add_former_name(before.get("full_name", ""))
    if user.is_active != before["is_active"]:
        user.set_active(is_active=user.is_active)
    user.save(update_fields=["former_names", "closed_at", "invitation_version"])
    follow_roles(user)
    after = facts_of(user)
    given = sorted(after["groups"] - before["groups"])
    taken = sorted(before["groups"] - after["groups"])
    for role in taken:
        record_change(user, by=by, old=role, new=ROLE_TAKEN)
    for role in given:
        record_change(user, by=by, old="", new=role)
    for name, (on, off) in FLAGS.items():
        if after[name] != before.get(name, False):
            record_change(user, by=by, old=off if after[name] else on, new=on if after[name] else off)
    new = settle_contacts(user, before, by)
    if before["is_active"] and not user.is_active:
        end_sessions(user)
        for handler in closures.handlers.values():
            handler(user)
    message = tell(user, before, new, given, is_opened=user.is_staff and not before.get("is_staff"))
    tell_of_reversals(user, taken, is_reopened=not before["is_active"])
    return message


def settle_contacts(user: User, before: dict[str, Any], by: User) -> list[str]:
    """Apply the consequences of changed addresses, and return the new ones."""
    new = note_new_addresses(user, before)
    verified = before.get("proved", ())
    if placeholder_address(user.pk) in new and not verified:
        for name in ("email", "mobile"):
            note_unverified(user, before[name])
    settle_addresses(user, verified)
    is_replaced = verified and not proved_addresses(user)
    if is_replaced and user != by:
        end_sessions(user)
    if is_replaced and not is_reachable(user):
        user.invited_at = None  # no invitation reaches the new address: see ``proof.needs_password``
        user.save(update_fields=["invited_at"])
    return new


@contextmanager
def following_roles(groups: Iterable[Group], by: User) -> Iterator[None]:
    """Wraps a change to these roles themselves, so that their members' access follows it."""
    with transaction.atomic():
        members = [(user, facts_of(user)) for user in User.objects.filter(groups__in=groups).distinct()]
        yield
        for user, before in members:
            settle_edit(user, before, by)


def tell(user: User, before: dict[str, Any], new: list[str], given: list[str], *, is_opened: bool) -> Message | None:
    proved = proved_addresses(user)
    lost = [address for address in before.get("proved", ()) if address not in (user.email, user.mobile)]
    if lost and set(new) <= {placeholder_address(user.pk)} and (can_get_code(user) or not user.is_active):
        lost = []  # a successor at a deleted address would take the notice to be about her own account
        letters.notify(user, ADDRESS_REMOVED)
    with translation.override(user.language):
        for address in lost:
            letters.write(
                "notice",
                address,
                text=_(
                    "The email or mobile number on your account was changed. You can no longer sign in with this one."
                ),
            )
        if before["is_active"] and not user.is_active and proved:
            letters.write("notice", message_address(user, proved), text=_("Your account was closed."))
    is_readdressed = bool(new or lost)
    is_added = "proved" not in before
    if given or is_opened:
        page = "admin:index" if user.is_staff else "accounts:home"
        return tell_appointed(user, lambda: role_words(given), page, is_address_checked=is_readdressed)
    if is_readdressed and not proved and (is_added or is_reachable(user)):
        return tell_appointed(user, account_words, is_address_checked=True)
    return None


def tell_of_reversals(user: User, taken: list[str], *, is_reopened: bool) -> None:
    """Whoever was told of a new role or a closed account also hears that this no longer holds."""
    if user.is_sample or not user.is_active:
        return
    with translation.override(user.language):
        if is_reopened:
            letters.notify(user, _("Your account was reopened."))
        if taken:
            names = get_text_list([str(roles.word(role)) for role in taken], _("and"))
            text = _("You no longer have this role in the portal: %(roles)s.") % {"roles": names}
            if proved_addresses(user):
                letters.notify(user, text)
            elif user.invited_at:
                letters.write("notice", message_address(user, set()), text=text)


def account_words() -> str:
    return _("An account has been set up for you with this email or mobile number.")


def role_words(given: list[str]) -> str:
    if not given:
        return _("You now have access to the admin.")
    return _("Your role in the portal: %(roles)s.") % {
        "roles": get_text_list([str(roles.word(role)) for role in given], _("and"))
    }
