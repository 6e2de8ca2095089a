"""The desk of one course: who has a place, who is offered one, who waits; enrolling, withdrawing, more places."""

from functools import partial
from operator import attrgetter

from django.contrib import messages
from django.db import transaction
from django.shortcuts import get_object_or_404, render
from django.utils import timezone
from django.utils.translation import gettext as _

from core.admin.actions import Action, Actions
from core.admin.pages import for_who_may
from core.refusals import require_reason
from persian.digits import sent_number
from persian.names import is_same_name
from persian.numbers import rial
from trainings.admin.forms import EnrolForm, SeatsForm
from trainings.admin.non_members import firm_actions, firm_notes
from trainings.admin.overview import course_context
from trainings.domain.namesakes import duplicate_warning, find_namesakes, name_key
from trainings.domain.roster import Roster
from trainings.models import Course, Enrolment
from trainings.registries.payments import withdrawals
from trainings.services import places, undo
from trainings.services.batches import free_places
from trainings.services.changes import announce_changes
from trainings.services.enrolling import enrol_by_details, enrol_by_name
from trainings.services.enrolment_rules import has_begun, has_ended
from trainings.services.non_members import set_non_members
from trainings.services.offers import is_for_all
from trainings.services.withdrawals import has_fee_choice

ENROL = "trainings.enrol_learner"
MOVES = ("withdraw", "promote", "add_place", "restore")


@for_who_may("trainings.view_enrolment")
def course_desk(request, pk):
    """The People tab. Constant queries."""
    course = get_object_or_404(Course.objects.visible_to(request.user).select_related("provider"), pk=pk)
    notes = firm_notes(course)
    actions = Actions(request, [*people_actions(request, course), *firm_actions(request, course, notes)])
    if response := actions.dispatch():
        return response
    context = course_context(request, course, "people")
    context |= {
        **people_page(request, context["register"], context["accounts"]),
        "is_for_all": is_for_all(course, timezone.now()),
        "is_full": course.taken >= course.seats,
        "is_to_come": course.is_open and not has_ended(course),
        "page_actions": actions,
        **notes,
    }
    return render(request, "admin/trainings/course/people.html", context, status=actions.status)


def people_actions(request, course):
    """The page places their buttons itself."""
    is_held = course.state in (Course.State.OPEN, Course.State.RUNNING)
    action = partial(Action, permission=ENROL, is_offered=is_held, in_menu=False)
    label, notes = _("Enrol a person"), [_("A name is enough. Enter the firm only if you know it.")]
    if course.eligibility == Course.Eligibility.MEMBERS and not has_begun(course):
        notes = [_("This course is for members only, so enter the firm too.")]
    if is_held and not free_places(course):
        label, is_full = _("Add to the waiting list"), course.taken >= course.seats
        notes.insert(0, _("The course is full.") if is_full else _("Others are already waiting for a place."))
    capacity = _(
        "New places are offered to the waiting list straight away, in order. Capacity cannot be lower than the "
        "number of places taken."
    )
    return [
        action(
            "enrol",
            label,
            consequences=notes,
            form_class=partial(EnrolForm, course=course),
            perform=partial(enrol, request, course),
        ),
        action(
            "seats",
            _("Change capacity"),
            is_offered=is_held and not course.has_only_span,
            consequences=[capacity],
            form_class=partial(SeatsForm, initial={"seats": course.seats}),
            perform=partial(places.change_seats, course=course, by=request.user),
            done=_("The number of places was changed."),
        ),
        action("tell", "", perform=partial(tell, request, course)),
        *(action(act, "", perform=partial(move, request, course, act)) for act in MOVES),
    ]


def people_page(request, register, accounts):
    """The groups follow one another through the pages. Counts and places in the queue are those of the whole course."""
    groups = groups_of(register)
    roster = Roster([row for rows in groups.values() for row in rows], request.GET)
    shown = list(roster.page)
    outcomes = withdrawals(shown)
    latest = {row.learner_id: row for row in sorted(register.everybody, key=attrgetter("number"))}
    for row in shown:
        row.withdrawal = outcomes[row.pk]
        row.account = accounts.get(row.pk)
        row.has_fee_choice = has_fee_choice(row)
        row.is_current = latest[row.learner_id] is row and not row.learner.is_removed
    keys = {row.pk for row in shown}
    return {
        "roster": roster,
        "groups": groups,
        "shown": {name: [row for row in rows if row.pk in keys] for name, rows in groups.items()},
        "first_pages": {name: roster.page_number(rows[0]) for name, rows in groups.items() if rows},
    }


def groups_of(register):
    """People by what holds of them at this moment: an offer whose time is over has lapsed."""
    now = timezone.now()
    rows = sorted(register.everybody, key=attrgetter("number"))
    for row in rows:
        row.now = row.state_at(now)
    waiting = [row for row in rows if row.now == Enrolment.State.WAITING]
    for place, row in enumerate(waiting, 1):
        row.place_in_line = place
    return {
        "placed": register.enrolled,
        "offered": [row for row in rows if row.now == Enrolment.State.OFFERED],
        "waiting": waiting,
        "gone": [row for row in rows if row.now in Enrolment.OVER],
    }


def tell(request, course):
    """Who knows other days, another place or fee gets one letter; pressed twice it is sent once."""
    outcome = announce_changes(course=course, by=request.user)
    if outcome.queued or outcome.unreachable:
        outcome.report(request)
    else:
        messages.info(request, _("No new message was queued."))


@transaction.atomic
def enrol(request, course, same_person="", is_non_member=False, **who):
    """Both or nothing: a person who is refused is not kept either. Raises ValidationError."""
    name = who["full_name"]
    if who["contact"] or who["firm"]:
        made = enrol_by_details(course=course, by=request.user, **who)
        if warning := duplicate_warning(find_namesakes(course, [])[name_key(name)]):
            messages.warning(request, warning)
    else:
        made = enrol_by_name(course=course, full_name=name, same_person=same_person, by=request.user)
    if is_non_member:
        set_non_members(made.course, [made], are_non_members=True, by=request.user)
    learner = made.learner
    if made.state == Enrolment.State.CONFIRMED:
        text = _("%(person)s is enrolled.")
    elif made.course.taken < made.course.seats:
        text = _("Others are already waiting, so %(person)s is on the waiting list.")
    else:
        text = _("The course is full, so %(person)s is on the waiting list.")
    messages.success(request, text % {"person": learner.full_name})
    if not is_same_name(learner.full_name, who["full_name"]):
        text = _("These contact details are already registered to %(person)s, so the name you entered was not saved.")
        messages.warning(request, text % {"person": learner.full_name})


def move(request, course, act):
    """Raises EnrolmentRefused."""
    enrolment = get_object_or_404(course.enrolments, pk=sent_number(request.POST.get("enrolment", "")))
    person, why = {"person": enrolment.learner.full_name}, request.POST.get("why", "").strip()[:300]
    if act == "withdraw":
        answer = {"yes": True, "no": False}.get(request.POST.get("fee_stands"))
        places.withdraw(enrolment=enrolment, by=request.user, why=why, fee_stands=answer)
        messages.success(request, _("%(person)s’s enrolment was withdrawn.") % person)
        if paid := withdrawals([enrolment])[enrolment.pk].refund:
            messages.warning(request, _("Refund due: %(amount)s") % {"amount": rial(paid)})
    elif act == "restore":
        undo.restore_enrolment(enrolment=enrolment, by=request.user, door=Enrolment.Door.STAFF, why=require_reason(why))
        messages.success(request, _("The enrolment was restored."))
    else:
        places.promote(enrolment=enrolment, by=request.user, adds_place=act == "add_place")
        messages.success(request, _("%(person)s is enrolled.") % person)
