"""The type of ``request.user`` for packages below ``accounts``, which cannot import the user model."""

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from django.contrib.auth.models import AnonymousUser, PermissionsMixin

type RequestUser = PermissionsMixin | AnonymousUser
