"""Types for the user of a request."""

from typing import TypeAlias, cast

from django.contrib.auth.models import AnonymousUser
from django.http import HttpRequest

from accounts.models import User

AnyUser: TypeAlias = User | AnonymousUser


def signed_in_user(request: HttpRequest) -> User:
    """``request.user`` narrowed for the type checker. It checks nothing: the view must already require sign-in."""
    return cast(User, request.user)
