"""One-click links to turn job alerts on and off."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt

from accounts.domain.links import OpenedLink
from accounts.views.guards.link_pages import link_view
from core.admin.pages import read_or_write
from trainings.domain.links import OWN_COURSES, find_stopping
from trainings.models import Learner
from trainings.services.learners import choose_jobs


@csrf_exempt  # one-click unsubscribe by mail clients (RFC 8058); the token authorises it
@never_cache
@read_or_write
def jobs_stop(request: HttpRequest, token: str) -> HttpResponse:
    """Only POST unsubscribes, because mail clients prefetch links."""
    return choose(request, find_stopping(token), is_on=False)


@read_or_write
@link_view(OWN_COURSES)
def jobs_start(request: HttpRequest, link: OpenedLink) -> HttpResponse:
    return choose(request, link.subject, is_on=True)


def choose(request: HttpRequest, learner: Learner | None, *, is_on: bool) -> HttpResponse:
    if learner and request.method == "POST":
        choose_jobs(learner=learner, wants=is_on)
        return redirect(request.path)
    context = {"room": "trainings", "sample": False, "learner": learner, "is_on": is_on}
    return render(request, "trainings/jobs/letters.html", context, status=200 if learner else 404)
