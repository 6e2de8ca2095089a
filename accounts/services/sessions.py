"""Sign in and out outside allauth's views, keeping its list of user sessions in sync."""

import time

from allauth.account.adapter import get_adapter
from allauth.usersessions.models import UserSession
from django.http import HttpRequest

from accounts.models import User

SIGNED_IN_AT = "signed_in_at"


def begin_session(request: HttpRequest, user: User) -> None:
    """Sign in a user who has just verified an address by link."""
    get_adapter(request).login(request, user)
    request.session[SIGNED_IN_AT] = time.time()
    UserSession.objects.create_from_request(request)


def end_sessions(user: User) -> None:
    """Sign the user out on all devices."""
    for session in UserSession.objects.filter(user=user):
        session.end()
