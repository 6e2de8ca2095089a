"""Applications for a buyer account that staff have not approved."""

from django.db import models
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from accounts.domain.current_user import AnyUser
from core.db.constraints import once
from persian.fields import NormalisedCharField, NormalisedTextField

APPOINT = "council.add_institutionagent"


class BuyerApplicationQuerySet(models.QuerySet["BuyerApplication"]):
    def visible_to(self, user: AnyUser) -> BuyerApplicationQuerySet:
        return self if user.has_perm(APPOINT) else self.none()


class BuyerApplication(models.Model):
    """Deleted when it is approved or removed. Nothing in it is verified, not even the contact."""

    organisation = NormalisedCharField(_("organisation"), max_length=200)
    name = NormalisedCharField(_("full name"), max_length=120)
    position = NormalisedCharField(_("position"), max_length=80, blank=True)
    contact = models.CharField(_("email or mobile number"), max_length=254)
    text = NormalisedTextField(_("text"), max_length=2000, blank=True)
    language = models.CharField(_("language"), max_length=2, default="fa")
    applied_at = models.DateTimeField(_("time"), default=timezone.now, editable=False)
    declined_at = models.DateTimeField(_("declined at"), null=True, editable=False)

    objects = BuyerApplicationQuerySet.as_manager()

    class Meta:
        verbose_name = _("buyer application")
        verbose_name_plural = _("buyer applications")
        ordering = ("applied_at", "pk")
        default_permissions = ()
        constraints = (once(["contact", "organisation"], "buyerapplication_once"),)

    def __str__(self) -> str:
        return str(self.organisation)

    @property
    def key(self) -> str:
        """The audit log outlives the application, so it names nobody."""
        return str(self.pk)
