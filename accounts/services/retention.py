"""How long what is only needed for signing in is kept. The clock runs this; docs/guide/privacy.md names the times."""

import datetime as dt

from allauth.usersessions.models import UserSession
from django.contrib.sessions.models import Session
from django.db.models import Exists, OuterRef
from django.utils import timezone

from accounts.models import CacheRow
from accounts.services.proof import never_confirmed
from post.tasks.failed_jobs import do_each

UNCONFIRMED = dt.timedelta(days=3)


def forget():
    """Take away what is over: counters of guesses, sessions, accounts that nobody ever confirmed. Safe to run again."""
    now = timezone.now()
    CacheRow.objects.filter(expires__lt=now).delete()
    Session.objects.filter(expire_date__lt=now).delete()
    open_sessions = Session.objects.filter(session_key=OuterRef("session_key"))
    UserSession.objects.filter(~Exists(open_sessions)).delete()
    do_each("forget what signing in needs no longer", never_confirmed(now - UNCONFIRMED), lambda user: user.delete())
