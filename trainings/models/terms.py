"""The course details that participants were sent, for detecting later changes."""

from django.db import models
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from trainings.models.course import Course


class CourseTerms(models.Model):
    """Days, place and fee as a message gave them, never changed; ``facts`` come from
    ``trainings.notifications.details``.
    """

    course = models.ForeignKey(Course, on_delete=models.CASCADE, related_name="terms", editable=False)
    facts = models.JSONField(editable=False)
    made_at = models.DateTimeField(default=timezone.now, editable=False)

    class Meta:
        verbose_name = _("course details sent to learners")
        verbose_name_plural = _("details of courses sent to learners")
        ordering = ["course", "pk"]

    def __str__(self) -> str:
        return f"{self.course_id} · {self.made_at:%Y-%m-%d}"
