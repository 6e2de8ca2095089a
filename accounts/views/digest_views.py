"""Turning the morning digest off and on."""

import datetime as dt

from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt

from accounts.domain.current_user import signed_in_user
from accounts.models import User, WaitingNote
from accounts.notifications.morning import UNSUBSCRIBE
from core.admin.pages import read_or_write
from persian.jalali import today


@read_or_write
@login_required
def digest_settings(request: HttpRequest) -> HttpResponse:
    return respond(request, signed_in_user(request), may_turn_on=True)


@csrf_exempt  # one-click unsubscribe by mail clients (RFC 8058); the token authorises it
@never_cache
@read_or_write
def digest_stop(request: HttpRequest, token: str) -> HttpResponse:
    """Only POST unsubscribes, because mail clients prefetch links."""
    return respond(request, get_object_or_404(User, pk=UNSUBSCRIBE.key(token)), may_turn_on=False)


def respond(request: HttpRequest, user: User, *, may_turn_on: bool) -> HttpResponse:
    if request.method == "POST":
        choice = {"is_off": not (may_turn_on and "turn_on" in request.POST)}
        unchecked = {**choice, "checked_on": today() - dt.timedelta(days=1)}
        WaitingNote.objects.update_or_create(user=user, defaults=choice, create_defaults=unchecked)
        return redirect(request.path)
    is_off = WaitingNote.objects.filter(user=user, is_off=True).exists()
    return render(request, "accounts/digest.html", {"is_off": is_off, "may_turn_on": may_turn_on})
