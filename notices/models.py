"""Models for notices, replies and subscriptions."""

import datetime as dt
import re
from typing import Any

from django.core.exceptions import ValidationError
from django.core.validators import MaxValueValidator
from django.db import models
from django.db.models import F, Q
from django.utils import timezone
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from accounts.domain.current_user import AnyUser
from accounts.models import ContactProof
from actionplans.models import ActionPlan
from core.db.constraints import always, once
from council.models import Cluster, Institution, InstitutionAgent, Section
from council.models.cluster import in_language
from handover.models import NetworkOfficer
from members.models import Capability, Firm, Network
from persian.fields import (
    NormalisedCharField,
    NormalisedTextField,
    WebsiteField,
    optional_link,
    part_of,
    required_link,
    user_link,
)
from persian.jalali import today

SEND = "notices.send_notice"
READ = "notices.view_notice"
MOST_PEOPLE = 50  # of one firm at one gathering


def own_senders(user: AnyUser) -> tuple[Any, Any]:
    """The institutions and networks that this person speaks for today, for use inside a query."""
    officers = NetworkOfficer.objects.in_force(today())
    officers = officers.filter(user=user) if user.is_authenticated else officers.none()
    return InstitutionAgent.objects.institutions_of(user), officers.values("network")


class NoticeQuerySet(models.QuerySet["Notice"]):
    def visible_to(self, user: AnyUser) -> NoticeQuerySet:
        """All notices with the view permission; otherwise those whose sender the user represents."""
        if user.has_perm(READ):
            return self
        institutions, networks = own_senders(user)
        firms = Firm.objects.of(user).values("pk")
        return self.filter(Q(institution__in=institutions) | Q(from_network__in=networks) | Q(from_firm__in=firms))


class Notice(models.Model):
    """One text to members. ``told_up_to``: the last firm that the worker wrote to; ``told_at``: when it was done. Both
    start again, with ``told``, after a correction or a cancellation. ``corrected``: the fields last corrected.

    Sender: an institution, a network (``from_network``), else the office. Audience: the members of a sector, those with
    a capability, those of a network (``to_network``), else all.

    With a ``unit`` it asks the members of a network who else needs something: by a firm or the network itself, until
    ``last_day``; ``bought`` and the fields after it hold the outcome.
    """

    class State(models.TextChoices):
        SENT = "sent", _("sent")
        CANCELLED = "cancelled", pgettext_lazy("notices", "cancelled")

    TRANSITIONS = {State.SENT: {State.CANCELLED}, State.CANCELLED: {State.SENT}}

    title = NormalisedCharField(_("title"), max_length=120)
    title_en = NormalisedCharField(_("title in English"), max_length=120, blank=True)
    text = NormalisedTextField(_("text"), max_length=6000)
    text_en = NormalisedTextField(_("text in English"), max_length=6000, blank=True)
    website = WebsiteField(_("link for more information"), blank=True)
    institution = optional_link(Institution, _("on behalf of institution"), related_name="notices")
    from_network = optional_link(Network, _("on behalf of network"), related_name="sent_notices")
    from_firm = optional_link(Firm, _("proposing firm"), related_name="calls_to_buy")
    section = optional_link(Section, _("to firms in sector"), related_name="+")
    capability = optional_link(Capability, _("to firms with capability"), related_name="+")
    to_network = optional_link(Network, _("to firms in network"), related_name="notices")
    held_on = models.DateField(_("date of the gathering"), null=True, blank=True, db_index=True)
    starts_at = models.TimeField(_("from"), null=True, blank=True)
    ends_at = models.TimeField(_("to"), null=True, blank=True)
    place = NormalisedCharField(_("location"), max_length=200, blank=True)
    place_en = NormalisedCharField(_("location in English"), max_length=200, blank=True)
    plan = optional_link(ActionPlan, _("related action plan"), on_delete=models.SET_NULL, related_name="+")
    last_day = models.DateField(_("last day"), null=True, blank=True)
    unit = NormalisedCharField(_("unit of measure"), max_length=40, blank=True, db_default="")
    bought = NormalisedCharField(_("what was bought"), max_length=300, blank=True, db_default="", editable=False)
    bought_on = models.DateField(_("bought on"), null=True, blank=True, editable=False)
    price = models.PositiveBigIntegerField(_("unit price in rials"), null=True, blank=True, editable=False)
    others_came = models.PositiveSmallIntegerField(_("attended without replying"), default=0, editable=False)
    state = models.CharField(_("status"), max_length=9, choices=State.choices, default=State.SENT, editable=False)
    why = NormalisedTextField(_("reason for cancelling"), max_length=500, blank=True, editable=False)
    by = user_link(_("written by"), editable=False)
    sent_at = models.DateTimeField(_("sent at"), default=timezone.now, editable=False, db_index=True)
    changed_at = models.DateTimeField(_("changed at"), default=timezone.now, editable=False)
    corrected = models.CharField(max_length=200, blank=True, db_default="", editable=False)
    is_paused = models.BooleanField(default=False, db_default=False, editable=False)  # as last announced
    is_retrospective = models.BooleanField(default=False, db_default=False, editable=False)  # entered afterwards
    told_up_to = models.PositiveBigIntegerField(default=0, editable=False)
    told = models.PositiveIntegerField(_("recipient firms"), default=0, editable=False)
    told_at = models.DateTimeField(_("sending finished at"), null=True, blank=True, editable=False)
    is_sample = models.BooleanField(_("sample"), default=False, editable=False)
    row_version = models.PositiveIntegerField(default=0, editable=False)

    objects = NoticeQuerySet.as_manager()

    class Meta:
        verbose_name = _("notice to members")
        verbose_name_plural = _("notices to members")
        ordering = ["-sent_at", "-pk"]
        permissions = [("send_notice", _("Can message members on behalf of the secretariat"))]
        constraints = [
            always(Q(institution=None) | Q(from_network=None), "notice_in_one_name"),
            always(Q(from_firm=None) | Q(institution=None, from_network=None) & ~Q(unit=""), "notice_firm_asks_to_buy"),
            always(
                Q(unit="") | Q(to_network__isnull=False, last_day__isnull=False, held_on=None, institution=None),
                "notice_bought_in_a_network",
            ),
            always(
                Q(bought="", bought_on=None, price=None) | Q(bought_on__isnull=False) & ~Q(bought="") & ~Q(unit=""),
                "notice_bought_on_a_day",
            ),
            always(
                Q(section=None, capability=None)
                | Q(section=None, to_network=None)
                | Q(capability=None, to_network=None),
                "notice_to_one_circle",
            ),
            always(
                Q(ends_at=None) | Q(starts_at__isnull=False, ends_at__gt=F("starts_at")),
                "notice_ends_after_start",
                _("The end time must be after the start time."),
            ),
            always(~Q(state="cancelled") | ~Q(why=""), "notice_cancelled_with_reason"),
        ]

    def __str__(self) -> str:
        return in_language(self.title, self.title_en)

    @property
    def key(self) -> str:
        return str(self.pk)

    @property
    def shown_text(self) -> str:
        return in_language(self.text, self.text_en)

    @property
    def shown_place(self) -> str:
        return in_language(self.place, self.place_en)

    @property
    def sender(self) -> str:
        """In whose name it was written."""
        return str(self.institution or self.from_network or self.from_firm or Cluster.objects.first() or "")

    @property
    def audience(self) -> str:
        """Whom it was written to, in words."""
        return str(self.section or self.capability or self.to_network or _("all members"))

    @property
    def is_asker_inactive(self) -> bool:
        """Whether the firm that called for this joint purchase has left or is suspended."""
        return self.from_firm is not None and self.from_firm.state != Firm.State.ACTIVE

    @property
    def is_cancelled(self) -> bool:
        return self.state == self.State.CANCELLED

    def clean(self) -> None:
        """A gathering has its hour and its place, unless it was entered afterwards; without a day there is neither."""
        errors: dict[str, Any] = {}
        is_invitation = self.held_on and not self.is_retrospective
        if (is_invitation or (self.held_on and self.ends_at)) and not self.starts_at:
            errors["starts_at"] = _("Enter the start time, such as 14:30.")
        if is_invitation and not self.place:
            errors["place"] = _("Enter the venue, or the link for an online gathering.")
        if not self.held_on and (self.starts_at or self.ends_at or self.place):
            errors["held_on"] = _("Enter the date of the gathering too, or leave the time and place empty.")
        if self.held_on and self.last_day and self.last_day > self.held_on:
            errors["last_day"] = _("The deadline for replies cannot be after the date of the gathering.")
        if errors:
            raise ValidationError(errors)


class NoticeReply(models.Model):
    """What a firm answered to a gathering, and how many of its people were there (``came``; unknown before).

    To a call to buy together: how much it needs (``amount``). ``is_left_out``: the firm was no longer a member
    when the purchase was made.
    """

    notice = part_of(Notice, _("notice"), related_name="replies")
    firm = required_link(Firm, _("firm"), related_name="notice_replies")
    is_coming = models.BooleanField(_("attending"))
    people = models.PositiveSmallIntegerField(
        _("number of people"), default=1, validators=[MaxValueValidator(MOST_PEOPLE)]
    )
    names = NormalisedCharField(_("who will attend"), max_length=200, blank=True)
    amount = models.DecimalField(_("quantity needed"), max_digits=12, decimal_places=2, null=True, blank=True)
    by = user_link(_("written by"), null=True, blank=True, editable=False)
    is_left_out = models.BooleanField(default=False, db_default=False, editable=False)
    answered_at = models.DateTimeField(_("answered at"), default=timezone.now, editable=False)
    came = models.PositiveSmallIntegerField(
        _("number who attended"), null=True, blank=True, validators=[MaxValueValidator(MOST_PEOPLE)]
    )

    class Meta:
        verbose_name = _("reply to a notice")
        verbose_name_plural = _("replies to notices")
        ordering = ["firm__sort_text", "pk"]
        constraints = [
            once(["notice", "firm"], "noticereply_once"),
            always(Q(amount=None) | Q(amount__gt=0, is_coming=True), "noticereply_amount_above_0"),
        ]

    def __str__(self) -> str:
        return str(self.firm)

    @property
    def guests(self) -> list[str]:
        """The names one by one."""
        return [name.strip() for name in re.split(r"[,،;؛]| و | and ", self.names) if name.strip()]


class NoticeStop(models.Model):
    """A firm that wants no notices by mail or SMS; they still appear in its account."""

    firm = models.OneToOneField(Firm, on_delete=models.CASCADE, related_name="notice_stop", verbose_name=_("firm"))
    since = models.DateTimeField(_("since"), default=timezone.now)

    class Meta:
        verbose_name = _("firm unsubscribed from notices")
        verbose_name_plural = _("firms unsubscribed from notices")

    def __str__(self) -> str:
        return str(self.firm_id)


class FollowerQuerySet(models.QuerySet["Follower"]):
    def due(self, now: Any) -> FollowerQuerySet:
        """Verified followers whose digest is due, oldest first."""
        return self.filter(confirmed_at__isnull=False, next_at__lte=now).order_by("next_at", "pk")


class Follower(ContactProof):
    """A subscribed address without an account, deleted with its last subscription.

    ``id`` derives from the address (``following.links``), so old unsubscribe links work after resubscribing.
    ``next_at``: when the next digest is due, daily by email or weekly by SMS.
    """

    id = models.UUIDField(primary_key=True, editable=False)
    language = models.CharField(_("language"), max_length=2, default="fa")
    next_at = models.DateTimeField(_("next message no earlier than"), default=timezone.now)
    begun_at = models.DateTimeField(_("started at"), default=timezone.now)

    objects = FollowerQuerySet.as_manager()

    class Meta:
        verbose_name = _("follower")
        verbose_name_plural = _("followers")
        indexes = [models.Index(fields=["next_at"], condition=Q(confirmed_at__isnull=False), name="follower_due")]
        constraints = [once(["contact"], "follower_once")]

    def __str__(self) -> str:
        return str(self.pk)


class Follow(models.Model):
    """A subscription to a topic such as ``plan-1403-3``. News up to ``told_until`` has been sent."""

    follower = part_of(Follower, _("follower"), related_name="follows")
    topic = models.CharField(_("topic followed"), max_length=100)
    begun_at = models.DateTimeField(_("started at"), null=True, editable=False)
    told_until = models.DateTimeField(_("notified up to"), default=timezone.now)

    class Meta:
        verbose_name = _("topic followed")
        verbose_name_plural = _("topic followed")
        ordering = ["pk"]
        constraints = [once(["follower", "topic"], "follow_once"), always(~Q(topic=""), "follow_of_something")]

    def __str__(self) -> str:
        return self.topic

    @property
    def since(self) -> dt.datetime:
        """When it was first followed. Earlier releases recorded that for the address only."""
        return self.begun_at or self.follower.begun_at
