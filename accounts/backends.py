"""Sign-in by e-mail address or mobile number, and the permissions of the roles that are in force."""

from typing import Any

from django.contrib.auth import get_user_model
from django.contrib.auth.backends import ModelBackend
from django.contrib.auth.models import Permission
from django.db.models import Model, Q, QuerySet

from accounts.domain import roles
from accounts.models import User
from accounts.registries.role_terms import memberships_in_force
from core.db.subqueries import compiled_daily


class IdentifierBackend(ModelBackend):
    """As Django's own, save that the name may be either identifier, in any digits. One password is hashed, always."""

    def authenticate(self, request, username=None, password=None, email=None, phone=None, **kwargs):
        """allauth names the kind of address that was typed, everybody else says ``username``."""
        identifier = username or email or phone
        if not identifier or password is None:
            return None
        user = get_user_model().objects.find(identifier)
        if user is None:
            get_user_model()().set_password(password)  # the same work as for a known name, so that time tells nothing
            return None
        return user if user.check_password(password) and self.user_can_authenticate(user) else None

    def get_group_permissions(self, user_obj, obj=None):
        """A role that has lapsed gives no permissions. One query; ``get_all_permissions`` caches the result."""
        if not user_obj.is_active or user_obj.is_anonymous or user_obj.is_superuser or obj is not None:
            return super().get_group_permissions(user_obj, obj)
        return names_of(role_permissions(user_obj.pk))

    def get_all_permissions(self, user_obj: Any, obj: Model | None = None) -> set[str]:
        permissions = super().get_all_permissions(user_obj, obj)
        if not user_obj.is_superuser:
            return permissions
        if not hasattr(user_obj, "denied_permissions"):  # cached on the instance, like Django's own set
            user_obj.denied_permissions = denied_to_superuser(user_obj)
        return permissions.difference(user_obj.denied_permissions)


@compiled_daily
def role_permissions(user_id: int) -> QuerySet[Permission]:
    groups = memberships_in_force().filter(user=user_id).values("group")
    return Permission.objects.filter(group__in=groups)


def denied_to_superuser(user: User) -> set[str]:
    """Return the supervisor's permissions that ``user`` was not granted. Without a supervisor, nothing is denied."""
    if not User.objects.filter(is_active=True, groups__name=roles.SUPERVISOR).exists():
        return set()
    granted = Permission.objects.filter(Q(group__in=user.groups.all()) | Q(user=user))
    return roles.SUPERVISOR_ONLY - names_of(granted)


def names_of(permissions: QuerySet[Permission]) -> set[str]:
    names = permissions.values_list("content_type__app_label", "codename")
    return {f"{app}.{codename}" for app, codename in names.order_by()}
