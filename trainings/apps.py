from django.apps import AppConfig
from django.utils.translation import gettext_lazy as _
from django.utils.translation import gettext_noop


class TrainingsConfig(AppConfig):
    name = "trainings"
    verbose_name = _("Trainings")

    def ready(self):
        from accounts import address_changes, personal_data, waiting
        from accounts.start import on_start
        from council.panels import institution_panels
        from filing import access, book_words, sealed
        from members.desk import export as firm_export
        from members.exchange import lists
        from members.panels import desk_panels
        from members.start import firms_on_start
        from trainings import queues, start
        from trainings.admin import export
        from trainings.asking.panels import feedback_panel
        from trainings.firm_desk.views import firm_panel
        from trainings.jobs import panels as jobs_panels
        from trainings.public.views import course_panels, institution_courses
        from trainings.services import applications, bundles, learners
        from trainings.services.addresses import follow_address

        self.schedule()
        book_words.name_by("trainings.course", "slug", also=["trainings.enrolment"])
        access.register("bundles of certificates", bundles.bundles_visible_to)
        address_changes.register("learners", follow_address)
        address_changes.register("applications", applications.move_applications)
        institution_panels.register(30, institution_courses)
        course_panels.register(40, feedback_panel)
        personal_data.register("learners", learners.erase_person)
        personal_data.register_addresses("learners", learners.addresses_as_learner)
        desk_panels.register(20, firm_panel)
        lists.register(export.PEOPLE, lists.Kind(export.EXPORT, _("People of a course"), export.open_people))
        firms_on_start.register(20, start.firm_parts)
        on_start.register(20, start.own_parts)
        sealed.register("filing.StoredFile", "applications", jobs_panels.is_applicants_file)
        access.register("files of applications", jobs_panels.application_files)
        personal_data.register("applications", applications.erase_person)
        desk_panels.register(25, jobs_panels.firm_panel)
        firm_export.register("jobs", jobs_panels.in_export)
        waiting.register_own_pages(15, jobs_panels.own_pages)
        firms_on_start.register(30, jobs_panels.firm_parts)
        on_start.register(40, jobs_panels.outcomes_owed)
        waiting.register(22, queues.waiting_items)
        waiting.register_desks(40, queues.desks)

    def schedule(self):
        from post import clock
        from trainings.asking import views as asking_clock
        from trainings.certifying import jobs
        from trainings.notices import reminders
        from trainings.services import applications, bundles, courses, places, requests, vacancies
        from trainings.services.changes import tell_due_changes

        clock.register(gettext_noop("courses that begin"), courses.start_courses)
        clock.register(gettext_noop("changes of courses"), tell_due_changes)
        clock.register(gettext_noop("jobs of firms that left"), vacancies.follow_memberships)
        clock.register(gettext_noop("offered places"), places.settle_courses)
        clock.register(gettext_noop("requests for places"), requests.forget_requests)
        clock.register(gettext_noop("reminders of courses"), reminders.remind)
        clock.register(gettext_noop("questions to learners"), asking_clock.ask)
        clock.register(gettext_noop("bundles of certificates"), bundles.forget_bundles)
        clock.register_work(gettext_noop("certificates"), jobs.run_waiting)
        clock.register(gettext_noop("jobs past their last day"), vacancies.ask_outcomes)
        clock.register(gettext_noop("old applications"), applications.forget_applications)
        clock.register_work(gettext_noop("letters about jobs"), vacancies.write_letters)
