"""Job applications, which only the poster may read."""

import uuid

from django.db import models
from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from accounts.domain.current_user import AnyUser
from accounts.models import ContactProof
from core.db.constraints import once
from filing.models import StoredFile
from persian.fields import NormalisedCharField, NormalisedTextField, optional_link, part_of, user_link
from post.outcome import can_reach
from trainings.models.vacancy import Vacancy, own_of


class ApplicationQuerySet(models.QuerySet["Application"]):
    def sent(self) -> ApplicationQuerySet:
        """Applications that were verified and forwarded."""
        return self.filter(sent_at__isnull=False)

    def originals(self) -> ApplicationQuerySet:
        """One for each applicant and vacancy: sent applications without their later additions."""
        return self.sent().filter(addition_to=None)

    def visible_to(self, user: AnyUser) -> ApplicationQuerySet:
        """Only the poster's representatives; staff do not read applications."""
        return self.sent().filter(vacancy__in=Vacancy.objects.filter(own_of(user)).values("pk"))


class Application(ContactProof):
    """Forwarded once the applicant's address is verified.

    ``shows_courses``: whether the reader may see which courses of the cluster this address completed; the view then
    sets ``courses``. ``addition_to``: the earlier application of the same address, which this one adds to.
    """

    courses: list[str]
    parts: list[Application]

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    vacancy = part_of(Vacancy, _("job or internship"), related_name="applications")
    full_name = NormalisedCharField(_("full name"), max_length=120)
    text = NormalisedTextField(_("a few lines about you"), max_length=3000)
    file = optional_link(StoredFile, _("file"), related_name="+")
    addition_to = models.ForeignKey(
        "self", null=True, blank=True, on_delete=models.CASCADE, related_name="additions", editable=False
    )
    shows_courses = models.BooleanField(default=False)
    language = models.CharField(max_length=2, default="fa")
    created_at = models.DateTimeField(default=timezone.now, editable=False, db_index=True)
    sent_at = models.DateTimeField(_("sent at"), null=True, blank=True, editable=False)
    is_taken_on = models.BooleanField(_("hired"), default=False, editable=False)
    is_sample = models.BooleanField(_("sample"), default=False, editable=False)

    objects = ApplicationQuerySet.as_manager()

    class Meta:
        verbose_name = _("application")
        verbose_name_plural = _("applications")
        ordering = ["-sent_at", "-created_at"]
        constraints = [
            once(
                ["vacancy", "contact"],
                "application_one_of_an_address",
                condition=Q(sent_at__isnull=False, addition_to__isnull=True),
            ),
        ]

    def __str__(self) -> str:
        return self.full_name

    @property
    def can_be_reached(self) -> bool:
        """A sample applicant's address is invented."""
        return not self.is_sample and can_reach(self.contact)


class ApplicationReplyQuerySet(models.QuerySet["ApplicationReply"]):
    def visible_to(self, user: AnyUser) -> ApplicationReplyQuerySet:
        return self.filter(application__in=Application.objects.visible_to(user))


class ApplicationReply(models.Model):
    """The employer's reply, passed on by the portal. It is deleted with the application."""

    application = part_of(Application, _("application"), related_name="replies")
    text = NormalisedTextField(_("text"), max_length=1000)
    by = user_link(_("written by"), editable=False)
    sent_at = models.DateTimeField(_("sent at"), default=timezone.now, editable=False)

    objects = ApplicationReplyQuerySet.as_manager()

    class Meta:
        verbose_name = _("reply to an application")
        verbose_name_plural = _("replies to applications")
        ordering = ["sent_at", "pk"]

    def __str__(self) -> str:
        return str(self.pk)
