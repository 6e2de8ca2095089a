"""Jobs and internships as an optional module."""

from django.utils.translation import gettext_lazy as _

from core.modules import Module, register
from trainings.models import Vacancy

register(
    Module(
        key="jobs",
        title=_("Jobs and internships"),
        description=_("Members post vacancies, and learners and the public apply."),
        order=30,
        urls=("trainings:job_*", "trainings:jobs_*", "admin:trainings_vacancy_*"),
        published=("trainings:job_list", "trainings:job_feed", "trainings:job_detail"),
        always_open=("trainings:jobs_stop",),
        code=("trainings.views.jobs.*", "trainings.hooks.job_panels", "trainings.domain.job_matching"),
        message_kinds=("trainings.vacancy*", "trainings.application*", "trainings.to_applicant", "trainings.outcome"),
        jobs=("jobs past their last day",),
        search_kinds=("job",),
        help_pages=("jobs",),
        fields=("wants_jobs",),
        topics=("jobs",),
        unfinished=((_("Open vacancies"), lambda: Vacancy.objects.offered().count()),),
    )
)
