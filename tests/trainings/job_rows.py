"""What the table of access needs of jobs: one row of everything that an address can speak of."""

from tests.trainings import build_jobs, build_trainings
from trainings.domain.links import learner_token

PAGES = ["job_detail", "job_apply", "job_apply_code", "job_desk", "job_edit", "job_prolong", "job_close", "job_reopen"]


def rows(cast, firm):
    """An internship that firm A offers, with somebody who applied, and an application that waits for its code."""
    vacancy = build_jobs.vacancy(firm, posted_by=cast["firm_a"])
    build_jobs.application(vacancy)
    begun = build_jobs.application(vacancy, "asking@example.org", sent_at=None)
    token = learner_token(build_trainings.learner())
    return {
        **{f"trainings:{name} number": vacancy.number for name in PAGES},
        "trainings:job_apply_code pk": begun.pk,
        "admin:trainings_vacancy_mistake pk": vacancy.pk,
        "trainings:jobs_start token": token,
        "trainings:jobs_stop token": token,
        "api-v1:jobs-row number": vacancy.number,
    }
