"""A file that was a payment's receipt until it was replaced or removed."""

from typing import Any

from django.db import models
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from accounts.domain.current_user import AnyUser
from actionplans.models.funding import Payment
from filing.append_only import AppendOnlyQuerySet
from filing.models import StoredFile
from persian.fields import NormalisedCharField, optional_link, required_link, user_link


class FormerReceiptQuerySet(AppendOnlyQuerySet):
    def visible_to(self, user: AnyUser) -> Any:
        """Those who may open the payment's present receipt."""
        payments: Any = Payment.objects
        return self.filter(payment__in=payments.with_file_for(user))


class FormerReceipt(models.Model):
    """``file`` is empty for a wrong upload, of which only the hash stays. A trigger freezes the other columns."""

    payment = required_link(Payment, _("payment"), related_name="former_receipts")
    file = optional_link(StoredFile, _("file"), related_name="+")
    sha256 = models.CharField(_("SHA-256"), max_length=64)
    reason = NormalisedCharField(_("reason"), max_length=200)
    by = user_link(_("by"))
    at = models.DateTimeField(_("at"), default=timezone.now)

    objects = FormerReceiptQuerySet.as_manager()

    class Meta:
        verbose_name = _("earlier receipt")
        verbose_name_plural = _("earlier receipts")
        ordering = ["-pk"]
        default_permissions = ()

    def __str__(self) -> str:
        return self.sha256
