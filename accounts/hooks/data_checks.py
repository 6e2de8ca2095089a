"""Accounts from before roles granted their own access."""

from collections.abc import Iterator

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.domain.access import admin_groups
from accounts.models import User
from filing.data_checks import DataCheck, Finding


def roles_without_access() -> Iterator[Finding]:
    """An upgrade opens the admin to nobody: an administrator confirms each of these by saving the user."""
    text = _("%(person)s has a role but cannot open the admin. Save their account to give access, or remove the role.")
    for user in User.objects.filter(is_active=True, is_staff=False, groups__in=admin_groups()).distinct():
        url = reverse("admin:accounts_user_change", args=[user.pk])
        yield Finding(str(user.pk), text % {"person": user}, url, _("Review the account"))


CHECK = DataCheck(
    "accounts.roles_without_access",
    gettext_lazy("Roles without access to the admin"),
    "accounts.change_user",
    roles_without_access,
)
