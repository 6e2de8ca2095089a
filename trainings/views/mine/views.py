"""A person's own courses: what they have, giving a place back, taking up an offer, reminders on and off."""

from django import forms
from django.core.exceptions import ValidationError
from django.db.models import Count, OuterRef, Q, Subquery
from django.db.models.functions import Coalesce
from django.http import Http404
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import get_language
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt

from accounts.domain.links import LinkRefusedError, Refusal
from accounts.views.guards.link_pages import refusal_page
from core.admin.pages import REFUSED, read_or_write
from persian.jalali import today
from post.outcome import can_reach
from trainings.domain.links import OWN_COURSES, find_stopping, learner_token
from trainings.models import Course, Enrolment, Learner
from trainings.registries.payments import accounts_for, withdrawals
from trainings.services.learners import choose_jobs, choose_letters
from trainings.services.offers import is_for_all
from trainings.services.places import accept_offer
from trainings.services.requests import ask_for_link
from trainings.services.undo import can_undo_withdrawal, restore_enrolment
from trainings.services.withdrawals import give_place_back
from trainings.views import throttle
from trainings.views.enrolling.views import ContactForm

State = Enrolment.State
HELD = (Course.State.OPEN, Course.State.RUNNING)


def enrolments_of(learners):
    """All enrolments of these rows, the newest course first. Four queries."""
    ahead = Enrolment.objects.filter(
        course=OuterRef("course"), state=State.WAITING, number__lte=OuterRef("number")
    ).order_by()
    return (
        Enrolment.objects.filter(learner__in=learners)
        .select_related("course__provider", "firm", "learner")
        .prefetch_related("course__sessions", "certificates", "attendances")
        .annotate(
            place=Coalesce(Subquery(ahead.values("course").annotate(count=Count("pk")).values("count")), 0),
        )
        .order_by("-course__starts_on", "-pk")
    )


def with_words(enrolments):
    """(what is still to come, what is over), each row with its state at this moment and what can be done.

    A lapsed offer is never an open one, whether or not the clock has run since.
    """
    now, day, coming, over = timezone.now(), today(), [], []
    accounts = accounts_for(enrolments)
    for row in enrolments:
        row.account, row.can_undo = accounts.get(row.pk), can_undo_withdrawal(row)
        marks = {mark.session_id: mark.is_present for mark in row.attendances.all()}
        row.recorded, row.attended = len(marks), sum(marks.values())
        row.missed = [one for one in row.course.sessions.all() if marks.get(one.pk) is False]
        row.needed = row.course.sessions_needed(len(row.course.sessions.all()))
        row.now = row.state_at(now)
        course = row.course
        is_held = course.state in HELD and course.ends_on >= day
        row.is_offered = row.now == State.OFFERED and is_held
        row.is_for_all = row.now == State.WAITING and is_for_all(course, now)
        row.can_leave = row.now in Enrolment.LIVE and course.state in HELD and is_held
        row.can_return = row.now in Enrolment.OVER and course.is_open_on(day)
        row.join = course.online_link if row.now == State.CONFIRMED and is_held else ""
        row.next_session = next((one for one in course.sessions.all() if one.ends > now), None)
        row.valid = [one for one in row.certificates.all() if one.revoked_at is None]
        row.revoked = [one for one in row.certificates.all() if one.revoked_at and not one.is_revoked_automatically]
        (coming if row.now in Enrolment.LIVE and is_held else over).append(row)
    return coming, over


def live_of(learners):
    """Enrolments that a person can still act on. Only the office says who took a past course."""
    own = Enrolment.objects.filter(Q(learner__in=learners), course__is_retrospective=False)
    return own.select_related("course", "learner", "firm")


DONE = ("restored", "withdrawn", "left", "accepted", "stopped", "resumed", "jobs", "no-jobs", "sent")


@never_cache
@read_or_write
def mine(request):
    """The courses of who is signed in; anybody else has the link sent, the same answer for any address."""
    if request.user.is_authenticated:
        return own_page(request, list(Learner.objects.of(request.user)), reverse("trainings:mine"))
    form = ContactForm(request.POST if request.method == "POST" else None)
    if request.method == "POST" and form.is_valid():
        contact = form.cleaned_data["contact"]
        if not throttle.may(request, "begin", key=contact):
            return throttle.too_many(request)
        ask_for_link(contact=contact, language=get_language())
        return redirect(f"{request.path}?done=sent")
    context = {"form": form, "done": done_of(request), "sample": False, "room": "trainings"}
    return render(request, "trainings/mine_link.html", context, status=REFUSED if form.errors else 200)


@never_cache
@read_or_write
def mine_open(request, token):
    """The same page for who holds the link of a message."""
    try:
        link = OWN_COURSES.open(token, request)
    except LinkRefusedError as error:
        return refusal_page(request, error) if error.reason == Refusal.UNNAMED else refused(request, error.text)
    return own_page(request, [link.subject], request.path)


def refused(request, reason):
    """Most learners have no account, so this page also offers a new link."""
    context = {"reason": reason, "sample": False, "room": "trainings"}
    return render(request, "trainings/mine_refused.html", context, status=404)


def own_page(request, learners, here, *, refusal="", status=200):
    """A POST does one thing and comes back; ``?withdraw=`` asks first."""
    if request.method == "POST" and not refusal:
        return act(request, learners, here)
    if request.GET.get("withdraw"):
        enrolment = chosen(request.GET.get("withdraw"), learners)
        context = {"enrolment": enrolment, "course": enrolment.course, "here": here, "sample": False}
        context["withdrawal"] = withdrawals([enrolment])[enrolment.pk]
        return render(request, "trainings/mine_withdraw.html", context | {"room": "trainings"})
    coming, over = with_words(enrolments_of(learners))
    token = request.resolver_match.kwargs.get("token")
    for row in (*coming, *over):
        if row.account and (token or row.learner.user_id != request.user.pk):
            row.receipt_token = token or learner_token(row.learner)
    context = {
        "learners": learners,
        "coming": coming,
        "over": over,
        "wants_letters": any(learner.wants_letters for learner in learners),
        "is_reachable": any(can_reach(learner.address) for learner in learners),
        "wants_jobs": any(learner.wants_jobs for learner in learners),
        "has_completed": any(row.state == State.COMPLETED for row in over),
        "here": here,
        "done": done_of(request),
        "refusal": refusal,
        "sample": any(learner.is_sample for learner in learners),
        "room": "trainings",
    }
    return render(request, "trainings/mine.html", context, status=status)


def done_of(request):
    done = request.GET.get("done", "")
    return done if done in DONE else ""


def act(request, learners, here):
    """Give back, take up, choose which letters come. What is refused is said on the page, which shows how it stands."""
    by = request.user if request.user.is_authenticated else None
    do = request.POST.get("do")
    if do in ("stop", "resume"):
        for learner in learners:
            choose_letters(learner=learner, wants=do == "resume")
        return redirect(f"{here}?done={'resumed' if do == 'resume' else 'stopped'}")
    if do in ("jobs", "no-jobs"):
        for learner in learners:
            choose_jobs(learner=learner, wants=do == "jobs")
        return redirect(f"{here}?done={do}")
    enrolment = chosen(request.POST.get("enrolment"), learners)
    try:
        if do == "withdraw":
            give_place_back(enrolment=enrolment, by=by)
            return redirect(f"{here}?done={'left' if enrolment.state == Enrolment.State.WAITING else 'withdrawn'}")
        if do == "restore":
            restore_enrolment(enrolment=enrolment, by=by, door=Enrolment.Door.PUBLIC)
            return redirect(f"{here}?done=restored")
        if do == "accept":
            accept_offer(enrolment=enrolment, by=by)
            return redirect(f"{here}?done=accepted")
    except ValidationError as refusal:
        return own_page(request, learners, here, refusal=refusal.messages[0], status=REFUSED)
    raise Http404


def chosen(value, learners):
    """One of their own enrolments; anything else is not found."""
    field = forms.ModelChoiceField(live_of(learners))
    try:
        return field.clean(value)
    except forms.ValidationError:
        raise Http404 from None


@csrf_exempt  # mail programs unsubscribe by themselves, and the link is the right to do it (RFC 8058)
@never_cache
@read_or_write
def stop(request, token):
    """One button that stops reminders. Looking changes nothing: mail programs open links by themselves."""
    learner = find_stopping(token)
    if learner is None:
        return refused(request, Refusal.INVALID.label)
    if request.method == "POST":
        choose_letters(learner=learner, wants=False)
        return redirect("trainings:stop", token)
    context = {"learner": learner, "sample": False, "room": "trainings"}
    return render(request, "trainings/stop.html", context)
