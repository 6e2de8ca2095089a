"""Certificates are issued, revoked, reinstated and replaced, among corrections and reopenings of their course."""

import io
import zipfile

from django.core.files.storage import default_storage

from tests.conftest import make_person
from tests.simulation.machine import Simulation, action, invariant
from tests.simulation.office.base import url
from tests.trainings import build_trainings
from trainings.hooks.queues import certificates_owed
from trainings.models import Certificate
from trainings.services import courses, places
from trainings.services.attendance import record_attendance
from trainings.services.certifying import jobs
from trainings.services.results import correct_result

WHY = {"why": "The office says so"}
OWED, VALID, REVOKED = "owed", "valid", "revoked"


class Certificates(Simulation):
    """``standing`` says of each enrolment whether its certificate is owed, valid or revoked."""

    language = "en"
    follow_ups = {"revoke": ("issue_all", "reopen_and_end", "correct_a_result_and_back")}
    history_length = 40
    seeds = (1, 2)

    def set_up(self):
        self.secretary = make_person("staff")
        self.facilitator = make_person("facilitator")
        self.course = build_trainings.course(days=(-1,))
        learners = [build_trainings.learner(self.unique("Learner")) for _number in range(4)]
        rows = [places.enrol(course=self.course, learner=learner, door="staff") for learner in learners]
        self.session = self.course.sessions.get()
        courses.start_course(course=self.course)
        record_attendance(session=self.session, marks={row.pk: True for row in rows}, by=self.secretary)
        courses.close_course(course=self.course, by=self.secretary)
        self.standing = dict.fromkeys(rows, OWED)

    def pick_one(self, standing):
        rows = [row for row, now in self.standing.items() if now == standing]
        self.require(rows)
        return self.pick(rows)

    def staff_page(self, name, *args):
        return self.browser(self.secretary).open(url(name, *args))

    def certificate_page(self, step, certificate):
        return self.staff_page(f"admin:trainings_certificate_{step}", certificate.pk)

    @action(weight=3)
    def issue_all(self):
        self.browser(self.facilitator).post(url("admin:trainings_course_certificates", self.course.pk)).accepted()
        jobs.run_waiting()
        if REVOKED in self.standing.values():
            self.reach("certificates were issued after a revocation")
        self.standing = {row: VALID if now == OWED else now for row, now in self.standing.items()}

    @action(weight=4)
    def revoke(self):
        row = self.pick_one(VALID)
        self.certificate_page("revoke", row.certificates.valid().get()).form("why").submit(WHY).accepted()
        self.standing[row] = REVOKED

    @action(weight=2)
    def reinstate(self):
        row = self.pick_one(REVOKED)
        self.certificate_page("reinstate", row.certificates.latest("pk")).form("why").submit(WHY).accepted()
        self.standing[row] = VALID

    @action(weight=2)
    def replace(self):
        row = self.pick_one(REVOKED)
        revoked = row.certificates.latest("pk")
        self.browser(self.secretary).post(url("admin:trainings_certificate_replace", revoked.pk)).accepted()
        self.standing[row] = VALID

    @action(weight=2)
    def correct_a_result_and_back(self):
        row = self.pick_one(self.pick([VALID, REVOKED]))
        for attended in (set(), {self.session.pk}):
            correct_result(enrolment=row, attended=attended, by=self.secretary, **WHY)

    @action(weight=2)
    def reopen_and_end(self):
        self.staff_page("admin:trainings_course_reopen", self.course.pk).form("why").submit(WHY).accepted()
        courses.close_course(course=self.course, by=self.secretary)

    @invariant(every=1)
    def only_deliberate_steps_lift_a_revocation(self):
        jobs.run_waiting()
        valid = {row.learner.full_name for row, now in self.standing.items() if now == VALID}
        assert {row.payload["person"] for row in Certificate.objects.valid()} == valid
        assert certificates_owed().exists() == (OWED in self.standing.values())
        for job in self.course.certificate_jobs.filter(file__isnull=False):
            with default_storage.open(job.file.path) as file:
                names = zipfile.ZipFile(io.BytesIO(file.read())).namelist()
            assert {name[5:-4] for name in names} == valid
