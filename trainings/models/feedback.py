"""What learners thought at the end, and what they used half a year later. Read by anybody as sums only."""

from django.db import models
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from core.db.constraints import always, once
from persian.fields import NormalisedTextField, required_link
from trainings.models.enrolment import Enrolment

GRADE = {"choices": [(grade, str(grade)) for grade in range(1, 6)]}


class CourseFeedbackQuerySet(models.QuerySet):
    def published(self):
        """The answers that sums may count."""
        return self.filter(is_withheld=False)


class CourseFeedback(models.Model):
    """One answer of one learner: five grades after the course, or what came of it six months later.

    Tied to the enrolment so that nobody answers twice; never shown with a name, and below five answers not at all.
    It is withheld until the course's feedback closes (``trainings.domain.feedback_period``).
    """

    class Kind(models.TextChoices):
        AFTER = "after", _("after the course")
        FOLLOW_UP = "follow_up", _("six months later")

    class Use(models.TextChoices):
        OFTEN = "often", _("used at work often")
        SOMETIMES = "sometimes", _("used at work sometimes")
        NEVER = "never", _("not used")

    class Effect(models.TextChoices):
        JOB = "job", _("found a job")
        BETTER_JOB = "better_job", _("a better job or more pay")
        NEW_WORK = "new_work", _("a new service or customer")
        NONE = "none", _("no change yet")

    QUESTIONS = ("content", "teaching", "organisation", "usefulness", "overall")

    enrolment = required_link(Enrolment, _("enrolment"), related_name="feedback")
    kind = models.CharField(_("type"), max_length=9, choices=Kind.choices)
    content = models.PositiveSmallIntegerField(_("Content"), null=True, blank=True, **GRADE)
    teaching = models.PositiveSmallIntegerField(_("Teaching"), null=True, blank=True, **GRADE)
    organisation = models.PositiveSmallIntegerField(_("Venue, timing and organisation"), null=True, blank=True, **GRADE)
    usefulness = models.PositiveSmallIntegerField(_("Usefulness for my work"), null=True, blank=True, **GRADE)
    overall = models.PositiveSmallIntegerField(_("The course overall"), null=True, blank=True, **GRADE)
    use = models.CharField(_("What you learnt was"), max_length=9, choices=Use.choices, blank=True)
    effect = models.CharField(_("Outcome"), max_length=10, choices=Effect.choices, blank=True)
    comment = NormalisedTextField(_("What could be better?"), max_length=1000, blank=True)
    at = models.DateTimeField(_("answered at"), default=timezone.now, editable=False)
    is_withheld = models.BooleanField(default=False, db_default=False, editable=False)

    objects = CourseFeedbackQuerySet.as_manager()

    class Meta:
        verbose_name = _("feedback")
        verbose_name_plural = _("feedback")
        ordering = ["-at"]
        constraints = [
            once(
                ["enrolment", "kind"],
                "coursefeedback_once_a_kind",
                _("We have already received your response. Thank you."),
            ),
            always(
                models.Q(
                    kind="after",
                    content__range=(1, 5),
                    teaching__range=(1, 5),
                    organisation__range=(1, 5),
                    usefulness__range=(1, 5),
                    overall__range=(1, 5),
                )
                | (models.Q(kind="follow_up") & ~models.Q(use="") & ~models.Q(effect="")),
                "coursefeedback_answers_all",
            ),
        ]

    def __str__(self):
        return f"{self.get_kind_display()} · {self.enrolment_id}"
