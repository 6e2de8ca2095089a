"""The migration of import jobs that release 0.8.0 or an earlier one has checked."""

from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.db import connection
from django.urls import reverse

from members.models import ImportJob
from members.services import imports
from tests.members import build_firms
from tests.members.build_sheets import firm_row, upload, xlsx

HEADS = [{"place": 0, "head": "نام", "name": "name", "samples": ["آوا"]}]
OLD_FINDINGS = {
    "0.2.0": {"heads": HEADS, "questions": {}},
    "0.4.0": {"sheets": [{"number": 0, "name": "", "heads": HEADS}], "questions": {}},
    "0.8.0": {"sheets": [], "questions": {"alike": [{"row": 2, "name": "آوا"}]}},
}


@pytest.fixture
def job(staff):
    build_firms.section(1, "نرم‌افزار", name_en="Software")
    job = imports.begin_import(upload=upload(xlsx([firm_row(1)]), "firms.xlsx"), by=staff)
    imports.run_waiting()
    job.refresh_from_db()
    return job


def migrate(job, **values):
    ImportJob.objects.filter(pk=job.pk).update(**values)
    migration = import_module("members.migrations.0049_check_old_imports_again")
    migration.forget_outdated_findings(apps, SimpleNamespace(connection=connection))
    job.refresh_from_db()


@pytest.mark.parametrize("state", ["matching", "ready"])
@pytest.mark.parametrize("release", OLD_FINDINGS)
def test_waiting_job_is_checked_again(job, release, state):
    findings = job.findings

    migrate(job, state=state, findings=OLD_FINDINGS[release])
    imports.run_waiting()

    job.refresh_from_db()
    assert job.state == "ready"
    assert job.findings == findings


def test_finished_job_keeps_its_page(job, staff_client):
    imports.confirm_import(job=job, by=job.by)
    imports.run_waiting()

    migrate(job, findings=OLD_FINDINGS["0.4.0"])

    assert job.state == "done"
    assert staff_client.get(reverse("admin:members_importjob_change", args=[job.pk])).status_code == 200


def test_current_job_is_left_alone(job):
    findings = job.findings

    migrate(job, state="ready")

    assert job.state == "ready"
    assert job.findings == findings
