"""Invitations to represent a firm."""

from django.db import models
from django.db.models.functions import Cast, Concat
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from members.models.firm import Firm, Representative
from persian.fields import user_link
from post.delivery_state import UNDELIVERED
from post.models import Message

MESSAGE_KEY = "firm-invitation/"  # followed by the id


class InvitationQuerySet(models.QuerySet["RepresentativeInvitation"]):
    def open(self) -> InvitationQuerySet:
        """Unused and in time, to a firm that has not left, from somebody who has not left it."""
        inviter = Representative.objects.filter(firm=models.OuterRef("firm"), user=models.OuterRef("invited_by"))
        return self.filter(
            models.Exists(inviter.current()) | ~models.Exists(inviter),
            used_at=None,
            expires_at__gt=timezone.now(),
            invited_by__is_active=True,
        ).exclude(firm__state__in=[Firm.State.LEFT, Firm.State.DRAFT, Firm.State.MERGED])

    def with_delivery(self) -> InvitationQuerySet:
        """Add ``is_sent`` and ``is_undelivered``, from the outbox. While its message waits, both are false."""
        key = Concat(models.Value(MESSAGE_KEY), Cast(models.OuterRef("pk"), models.CharField()))
        message = Message.objects.filter(key=key)
        return self.annotate(
            is_sent=models.Exists(message.filter(state=Message.State.SENT)),
            is_undelivered=models.Exists(message.filter(state__in=UNDELIVERED)),
        )


class RepresentativeInvitation(models.Model):
    """A colleague is invited by e-mail or mobile; the signed link may be used once, within its time."""

    firm = models.ForeignKey(Firm, on_delete=models.CASCADE, related_name="invitations", verbose_name=_("firm"))
    contact = models.CharField(_("email or mobile number"), max_length=254)
    invited_by = user_link()
    invited_at = models.DateTimeField(_("invited at"), default=timezone.now, editable=False)
    expires_at = models.DateTimeField(_("open until"))
    used_at = models.DateTimeField(_("used at"), null=True, blank=True, editable=False)

    objects = InvitationQuerySet.as_manager()

    class Meta:
        verbose_name = _("representative invitation")
        verbose_name_plural = _("representative invitations")
        ordering = ["-pk"]

    def __str__(self) -> str:
        return self.contact
