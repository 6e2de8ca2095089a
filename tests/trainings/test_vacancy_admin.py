"""A vacancy's URL in the admin."""

from django.urls import reverse

from tests.trainings import build_jobs


def test_leads_to_the_job_page(client, staff):
    vacancy = build_jobs.vacancy()
    client.force_login(staff)
    response = client.get(reverse("admin:trainings_vacancy_change", args=[vacancy.pk]))
    assert response.url == reverse("trainings:job_desk", args=[vacancy.number])
