"""Remind staff to notify participants of changes to a course."""

from django.contrib import messages
from django.http import HttpRequest
from django.urls import reverse
from django.utils.html import format_html
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from persian.digits import localised
from post.outcome import NOT_SENT, Outcome, if_sent
from trainings.domain.recipients import unreachable_among
from trainings.models import Course
from trainings.notifications.terms import untold_of
from trainings.services.changes import GRACE


def remind_to_tell(request: HttpRequest, course: Course) -> None:
    """Warn if anybody has outdated details."""
    people = sum(one.people for one in untold_of(course, list(course.sessions.all())))
    if people:
        text = ngettext(
            "%(count)s person has not been notified of changes to the dates, venue or fee.",
            "%(count)s people have not been notified of changes to the dates, venue or fee.",
            people,
        )
        desk = reverse("admin:trainings_course_desk", args=[course.pk])
        minutes = localised(GRACE.seconds // 60)
        later = if_sent(_("They will be notified automatically in %(minutes)s minutes."), NOT_SENT) % {
            "minutes": minutes
        }
        words = f"{text % {'count': localised(people)}} {later}"
        messages.warning(request, format_html('{} <a href="{}">{}</a>', words, desk, _("Review and notify them")))
        if names := tuple(row.learner.full_name for row in unreachable_among(course.enrolments.live())):
            messages.warning(request, Outcome(unreachable=names).unreachable_text)
