"""Who else could take a step. A second person is required only if one exists."""

from typing import Any

from django.contrib.auth.backends import ModelBackend


def staff_with(permission: str) -> Any:
    """The active staff whose roles grant it. Being a superuser is not a role."""
    return ModelBackend().with_perm(permission, include_superusers=False).filter(is_staff=True)
