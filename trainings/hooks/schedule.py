"""The scheduled and background jobs of courses and vacancies."""

from django.utils.translation import gettext_noop

from post.tasks import clock
from trainings.notifications import reminders
from trainings.services import applications, bundles, courses, feedback, hires, places, requests, vacancies
from trainings.services.certifying import jobs
from trainings.services.changes import tell_due_changes
from trainings.views.asking import views as asking_clock


def register_jobs() -> None:
    clock.register(gettext_noop("courses that begin"), courses.start_courses)
    clock.register(gettext_noop("changes of courses"), tell_due_changes)
    clock.register(gettext_noop("jobs of firms that left"), vacancies.follow_memberships)
    clock.register(gettext_noop("offered places"), places.settle_courses)
    clock.register(gettext_noop("requests for places"), requests.forget_requests)
    clock.register(gettext_noop("reminders of courses"), reminders.remind)
    clock.register(gettext_noop("questions to learners"), asking_clock.ask)
    clock.register(gettext_noop("publication of feedback"), feedback.publish_due_feedback)
    clock.register(gettext_noop("publication of hires"), hires.publish_due_hires)
    clock.register(gettext_noop("bundles of certificates"), bundles.forget_bundles)
    clock.register_work(gettext_noop("certificates"), jobs.run_waiting)
    clock.register(gettext_noop("jobs past their last day"), vacancies.ask_outcomes)
    clock.register(gettext_noop("old applications"), applications.forget_applications)
    clock.register_work(gettext_noop("letters about jobs"), vacancies.write_letters)
