"""Builders of jobs: a firm that offers one, a university, somebody who learnt what is asked for."""

import datetime as dt

from django.db.models import Max
from django.utils import timezone

from council.models import InstitutionAgent
from persian.jalali import today
from tests.members import build_firms
from tests.support import build
from tests.trainings import build_trainings
from trainings.models import Application, Course, Enrolment, Vacancy


def offering_firm(user=None, **fields):
    """An active firm with somebody who acts for it."""
    firm = build_firms.firm(**fields)
    build_firms.representative(firm, user or build.user(email=f"{firm.slug}@example.org"))
    return firm


def university(user=None):
    made = build.institution("university", "دانشگاه آزمایشی")
    if user:
        InstitutionAgent.objects.create(institution=made, user=user)
    return made


def vacancy(firm=None, institution=None, ends_in=20, **fields):
    """Offered by a firm for twenty days more. ``ends_in``: days from today, also negative."""
    if firm is None and institution is None:
        firm = offering_firm()
    values = {
        "number": (Vacancy.objects.aggregate(last=Max("number"))["last"] or 0) + 1,
        "kind": Vacancy.Kind.INTERNSHIP,
        "title": "کارآموز طراحی وب",
        "text": "سه روز در هفته، با حقوق.",
        "city": "اهواز",
        "last_day": today() + dt.timedelta(days=ends_in),
        "posted_by": fields.pop("posted_by", None) or build.user(),
    }
    if "capability" not in fields:
        fields["capability"] = build_firms.capability()
    return Vacancy.objects.create(firm=firm, institution=institution, **values | fields)


def application(to, contact="sara@example.org", **fields):
    """One that was sent."""
    values = {"full_name": "سارا کارون", "text": "پایتون بلدم.", "sent_at": timezone.now()}
    return Application.objects.create(vacancy=to, contact=contact, **values | fields)


def graduate(capabilities=(), wants_jobs=True, **fields):
    """Somebody who completed a course after which one can do this."""
    course = build_trainings.course(state=Course.State.CLOSED, days=(-9, -8))
    course.capabilities.set(capabilities)
    learner = build_trainings.learner(wants_jobs=wants_jobs, **fields)
    build_trainings.enrolment(course, learner, state=Enrolment.State.COMPLETED)
    return learner
