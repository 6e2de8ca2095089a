"""Access to the admin follows from a person's roles; nobody sets it separately."""

from django.contrib.auth.models import Group
from django.db.models import Q, QuerySet
from django.utils.translation import gettext as _

from accounts.domain import roles
from accounts.domain.current_user import AnyUser
from accounts.models import User


def admin_groups() -> QuerySet[Group]:
    """The portal's own admin roles, and roles that an administrator defined and gave permissions."""
    is_custom = Q(permissions__isnull=False) & ~Q(name__in=list(roles.ROLES))
    return Group.objects.filter(pk__in=Group.objects.filter(Q(name__in=roles.ADMIN_ROLES) | is_custom).values("pk"))


def is_last_administrator(user: User) -> bool:
    """Whether nobody else could give this person their access back. An invitation that is still open does not count."""
    administrators = User.objects.filter(Q(is_superuser=True) | Q(groups__name=roles.ADMINISTRATOR), is_active=True)
    activated = administrators.filter(Q(emailaddress__verified=True) | Q(is_mobile_verified=True))
    return administrators.filter(pk=user.pk).exists() and not activated.exclude(pk=user.pk).exists()


def follow_roles(user: User) -> bool:
    """Set ``is_staff`` from the user's roles. Call it after they changed; returns whether the flag changed."""
    is_staff = user.is_superuser or admin_groups().filter(user=user).exists() or user.user_permissions.exists()
    if is_staff == user.is_staff:
        return False
    user.is_staff = is_staff
    user.save(update_fields=["is_staff"])
    return True


def can_open_admin(user: AnyUser) -> bool:
    """False for staff whose only role has lapsed with their seat.

    Their ``is_staff`` stays set, so a new seat restores the access and the second factor is still required.
    """
    if not (user.is_active and user.is_staff):
        return False
    if user.is_superuser or user.get_all_permissions():
        return True
    return not user.groups.filter(name__in=roles.ADMIN_ROLES).exists()


def assignable_groups(by: User) -> QuerySet[Group]:
    """The roles that ``by`` may give or remove: those whose permissions they hold themselves.

    Whoever may redefine roles already controls every permission, and may give any role.
    """
    if by.has_perm("auth.change_group"):
        return Group.objects.all()
    held = by.get_all_permissions()
    granted = Group.permissions.through.objects.values_list(
        "group", "permission__content_type__app_label", "permission__codename"
    )
    return Group.objects.exclude(pk__in={group for group, app, name in granted if f"{app}.{name}" not in held})


def may_control(by: User, user: User) -> bool:
    """Whether ``by`` may change how ``user`` signs in. That would let them take the account over, with its roles."""
    if by.has_perm("auth.change_group") or by.pk == user.pk:
        return True
    if user.is_superuser or user.groups.exclude(pk__in=assignable_groups(by)).exists():
        return False
    own = user.user_permissions.values_list("content_type__app_label", "codename")
    return bool(by.has_perms([f"{app}.{name}" for app, name in own]))


def role_labels(user: User) -> list[str]:
    """What the user holds, in words. The first account has its permissions without any role."""
    labels = [str(roles.word(name)) for name in sorted(group.name for group in user.groups.all())]
    return [_("full access"), *labels] if user.is_superuser else labels
