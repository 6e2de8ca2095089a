"""Enquiries sent through a firm's public page."""

from django.conf import settings
from django.db import models
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from members.models.firm import Firm
from persian.fields import NormalisedCharField, NormalisedTextField, optional_link


class EnquiryQuerySet(models.QuerySet["Enquiry"]):
    def visible_to(self, user: object) -> EnquiryQuerySet:
        """Only the firm's representatives; staff do not read customers' messages."""
        return self.filter(firm__in=Firm.objects.of(user).values("pk"))

    def waiting(self) -> EnquiryQuerySet:
        """Enquiries not marked as answered."""
        return self.filter(answered_at=None)


class Enquiry(models.Model):
    """One message with the writer's address, which was passed on to the firm."""

    firm = models.ForeignKey(Firm, on_delete=models.CASCADE, related_name="enquiries", verbose_name=_("firm"))
    name = NormalisedCharField(_("name"), max_length=120)
    contact = models.CharField(_("email or mobile for the reply"), max_length=254)
    text = NormalisedTextField(_("message"), max_length=3000)
    written_at = models.DateTimeField(_("written at"), default=timezone.now)
    answered_at = models.DateTimeField(_("answered at"), null=True, blank=True, editable=False)
    is_sample = models.BooleanField(_("sample"), default=False, editable=False)

    objects = EnquiryQuerySet.as_manager()

    class Meta:
        verbose_name = _("enquiry")
        verbose_name_plural = _("enquiries")
        ordering = ["-written_at", "-pk"]
        indexes = [models.Index(fields=["firm", "-written_at"], name="enquiry_of_firm")]

    def __str__(self) -> str:
        return self.name


class EnquiryReplyQuerySet(models.QuerySet["EnquiryReply"]):
    def visible_to(self, user: object) -> EnquiryReplyQuerySet:
        return self.filter(enquiry__in=Enquiry.objects.visible_to(user).values("pk"))


class EnquiryReply(models.Model):
    """What a firm answered through the portal; it was passed on to the writer's address."""

    enquiry = models.ForeignKey(Enquiry, on_delete=models.CASCADE, related_name="replies", verbose_name=_("enquiry"))
    text = NormalisedTextField(_("message"), max_length=3000)
    by = optional_link(settings.AUTH_USER_MODEL, _("by"), on_delete=models.SET_NULL, related_name="+")
    written_at = models.DateTimeField(_("written at"), default=timezone.now)

    objects = EnquiryReplyQuerySet.as_manager()

    class Meta:
        verbose_name = _("reply to an enquiry")
        verbose_name_plural = _("replies to enquiries")
        ordering = ["pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return str(self.enquiry)
