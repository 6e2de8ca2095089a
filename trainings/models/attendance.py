"""Who was there."""

from django.db import models
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from core.db.constraints import once
from persian.fields import required_link, user_link
from trainings.models.course import CourseSession
from trainings.models.enrolment import Enrolment


class SessionAttendance(models.Model):
    """One person in one session. A row is written when somebody says so; no row: not recorded yet."""

    session = required_link(CourseSession, _("session"), related_name="attendances")
    enrolment = required_link(Enrolment, _("enrolment"), related_name="attendances")
    is_present = models.BooleanField(_("attended"))
    recorded_by = user_link(null=True)
    by_teacher = models.BooleanField(_("recorded by the teacher"), default=False, db_default=False)
    recorded_at = models.DateTimeField(_("recorded at"), default=timezone.now)

    class Meta:
        verbose_name = _("attendance record")
        verbose_name_plural = _("attendance records")
        ordering = ["session", "enrolment"]
        permissions = [("record_attendance", _("Can record session attendance"))]
        constraints = [once(["session", "enrolment"], "sessionattendance_once_a_session")]

    def __str__(self):
        return f"{self.session} · {self.enrolment_id}"
