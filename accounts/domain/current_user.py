"""Types for the user of a request."""

from typing import cast

from django.contrib.auth.models import AnonymousUser
from django.http import HttpRequest

from accounts.models import User

type AnyUser = User | AnonymousUser


def signed_in_user(request: HttpRequest) -> User:
    """``request.user`` narrowed for the type checker. It checks nothing: the view must already require sign-in."""
    return cast(User, request.user)
