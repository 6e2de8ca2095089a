"""What is owed: every mail and SMS stands here, written in the same transaction as its cause, until it is delivered."""

import datetime as dt
from typing import Any

from django.conf import settings
from django.db import models
from django.utils import timezone
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from core.db.constraints import always, once
from persian.digits import localised
from persian.fields import NormalisedCharField, NormalisedTextField, optional_link, user_link
from post import kinds

DAY = range(8, 21)  # hours in Tehran in which a telephone may ring for what can wait
SILENT_AFTER = dt.timedelta(minutes=3)


def reference_to(subject):
    """``notices.notice/12`` for a row; a string stands for itself."""
    return f"{subject._meta.label_lower}/{subject.pk}" if isinstance(subject, models.Model) else str(subject or "")


class MessageQuerySet(models.QuerySet):
    def about(self, subject):
        return self.filter(about=reference_to(subject))

    def drop(self, reason):
        """Never send those of these messages that are waiting, failed or restorable. Returns how many there were."""
        restorable = models.Q(drop_reason=Message.DropReason.CANCELLED)
        unsent = self.filter(models.Q(state__in=[Message.State.WAITING, Message.State.FAILED]) | restorable)
        fields = {"state": Message.State.DROPPED, "drop_reason": reason}
        secrets = unsent.filter(secret_until__isnull=False).update(**fields, body="", variables=None)
        return secrets + unsent.update(**fields)

    def due(self, now=None):
        """Waiting messages whose next try has come, oldest first; at night only those that must not wait."""
        now = now or timezone.now()
        rows = self.filter(state=Message.State.WAITING, next_try_at__lte=now).order_by("next_try_at", "pk")
        return rows if timezone.localtime(now).hour in DAY else rows.filter(by_day=False)

    def codes(self):
        """What opens a door: somebody sits and waits for it."""
        return self.filter(secret_until__isnull=False)

    def void(self, now=None):
        """Secrets that were not delivered in time: a code that nobody can use any more."""
        return self.filter(state=Message.State.WAITING, secret_until__lte=now or timezone.now())


class Message(models.Model):
    """One mail or SMS. Delivered at least once, with the same message id at each try.

    A secret one (``secret_until``) holds a code or a link that opens a door: nobody reads it at the desk, and its text
    is emptied once it was sent or is void.
    """

    class Channel(models.TextChoices):
        MAIL = "mail", _("email")
        SMS = "sms", _("SMS")

    class State(models.TextChoices):
        WAITING = "waiting", _("waiting")
        SENT = "sent", _("sent")
        FAILED = "failed", _("failed")
        CLOSED = "closed", _("resolved")  # given up, and staff did what was left to do
        DROPPED = "dropped", _("cancelled before sending")

    class DropReason(models.TextChoices):
        OBSOLETE = "obsolete", _("The message no longer applies, or the recipient is no longer entitled to receive it.")
        SUPERSEDED = "superseded", _("The item this message is about was changed or cancelled before it was sent.")
        ACCOUNT_CLOSED = "account_closed", _("The recipient's account was closed.")
        ADDRESS_CHANGED = "address_changed", _("The email or mobile number no longer belongs to the recipient.")
        ERASED = "erased", _("The personal data in this message was erased.")
        CANCELLED = "cancelled", _("Staff cancelled this message.")
        NO_CHANNEL = "no_channel", _("No email or SMS is set up.")

    key = models.CharField(_("message ID"), max_length=120, unique=True)
    channel = models.CharField(_("channel"), max_length=4, choices=Channel.choices)
    to = models.CharField(_("recipient"), max_length=254)
    subject = NormalisedCharField(_("subject"), max_length=200, blank=True)
    body = NormalisedTextField(_("text"), blank=True)
    kind = models.CharField(
        _("type"), max_length=20, blank=True, editable=False
    )  # "code", or nothing that gateways mind
    variables = models.JSONField(
        _("variables"), null=True, editable=False
    )  # what the text says, for who sends templates
    secret_until = models.DateTimeField(_("confidential, expires at"), null=True, blank=True, editable=False)
    attachment_name = models.CharField(_("attachment"), max_length=120, blank=True)
    attachment_type = models.CharField(_("attachment type"), max_length=100, blank=True)
    attachment = models.TextField(_("attachment content"), blank=True)
    stop_url = models.TextField(_("unsubscribe link"), blank=True, editable=False, db_default="")
    language = models.CharField(_("language"), max_length=2, default="fa")
    state = models.CharField(_("status"), max_length=8, choices=State.choices, default=State.WAITING)
    attempts = models.PositiveSmallIntegerField(_("attempts"), default=0)
    next_try_at = models.DateTimeField(_("next attempt at"), default=timezone.now)
    last_error = models.TextField(_("last error"), blank=True)
    is_bulk = models.BooleanField(_("send after all other messages"), default=False, editable=False, db_default=False)
    by_day = models.BooleanField(_("send in daytime only"), default=False, editable=False)
    sent_as = models.CharField(_("Message-ID"), max_length=32, blank=True, editable=False)  # without the domain
    provider_id = models.CharField(_("SMS provider ID"), max_length=100, blank=True, editable=False)
    ask_at = models.DateTimeField(_("next delivery check"), null=True, editable=False)
    arrived_at = models.DateTimeField(_("delivered"), null=True, editable=False)
    created_at = models.DateTimeField(_("written at"), default=timezone.now, editable=False)
    sent_at = models.DateTimeField(_("sent at"), null=True, blank=True, editable=False)
    kind_name = models.CharField(_("type"), max_length=60, blank=True, editable=False, db_default="")  # post.kinds
    about = models.CharField(_("related to"), max_length=120, blank=True, editable=False, db_default="")
    facts: Any = models.JSONField(null=True, editable=False)  # IDs that the kind's check needs; no personal data
    owner = optional_link(
        settings.AUTH_USER_MODEL, _("recipient"), on_delete=models.SET_NULL, related_name="+", editable=False
    )
    author = optional_link(
        settings.AUTH_USER_MODEL, _("author"), on_delete=models.SET_NULL, related_name="+", editable=False
    )
    author_address = models.CharField(max_length=254, blank=True, editable=False, db_default="")
    reply_to = models.CharField(max_length=254, blank=True, editable=False, db_default="")
    drop_reason = models.CharField(
        _("reason"), max_length=20, choices=DropReason.choices, blank=True, editable=False, db_default=""
    )
    is_bad_address = models.BooleanField(default=False, editable=False, db_default=False)  # why it failed
    is_in_transit = models.BooleanField(default=False, editable=False, db_default=False)  # an attempt has no result yet

    objects = MessageQuerySet.as_manager()

    class Meta:
        verbose_name = _("message")
        verbose_name_plural = _("messages")
        ordering = ["-pk"]
        indexes = [
            models.Index(fields=["state", "channel", "is_bulk", "next_try_at"], name="message_next"),
            models.Index(
                fields=["next_try_at"],
                condition=models.Q(state="waiting", secret_until__isnull=False),
                name="message_code_due",
            ),
            models.Index(fields=["sent_as"], condition=~models.Q(sent_as=""), name="message_sent_as"),
            models.Index(fields=["channel", "sent_at"], name="message_sent_at"),
            models.Index(fields=["ask_at"], condition=models.Q(ask_at__isnull=False), name="message_ask_at"),
            models.Index(fields=["about"], name="message_about"),
        ]
        constraints = [
            always(models.Q(state="sent", sent_at__isnull=False) | ~models.Q(state="sent"), "message_sent_has_time"),
            always(
                models.Q(secret_until__isnull=True) | models.Q(state="waiting") | models.Q(body=""),
                "message_secret_is_emptied",
            ),
            always(
                models.Q(secret_until__isnull=True) | models.Q(state="waiting") | models.Q(variables__isnull=True),
                "message_variables_are_emptied",
            ),
        ]

    def __str__(self):
        """Safe for staff: it ends up in headings and in the admin's log."""
        return self.subject if self.subject and self.is_staff_readable else f"{self.label} {localised(self.pk or '')}"

    @property
    def label(self):
        kind = kinds.find(self.kind_name)
        return str(kind.label if kind else _("Message"))

    @property
    def is_staff_readable(self):
        kind = kinds.find(self.kind_name)
        return kind is not None and kind.staff_readable

    @property
    def about_id(self):
        """The primary key of the row that it concerns, as text."""
        return self.about.partition("/")[2]

    @property
    def has_left(self):
        """Whether the recipient may know what it says: it was sent, is being sent, or staff passed it on."""
        return self.is_in_transit or self.state in (self.State.SENT, self.State.CLOSED)


class ChannelState(models.Model):
    """Failures on a channel since its last success, which deletes the row: see ``post.health``."""

    channel = models.CharField(_("channel"), max_length=4, choices=Message.Channel.choices, unique=True)
    faults = models.PositiveIntegerField(default=0)
    failures = models.PositiveIntegerField(default=0)
    failing_since = models.DateTimeField(_("since"), null=True)
    last_failed_at = models.DateTimeField(null=True)
    recipients: Any = models.JSONField(null=True)  # keyed hashes of the last few email addresses that failed

    class Meta:
        verbose_name = _("channel status")
        verbose_name_plural = _("channel statuses")

    def __str__(self):
        return self.channel


class ShortLink(models.Model):
    """Where a short address of an SMS leads. Who reads this table learns neither: its code is the key to both."""

    code_hash = models.CharField(_("code hash"), max_length=64, unique=True)
    target = models.TextField(_("destination (encrypted)"))
    made_at = models.DateTimeField(_("written at"), default=timezone.now)

    class Meta:
        verbose_name = _("short link")
        verbose_name_plural = _("short links")

    def __str__(self):
        return self.code_hash[:8]


class SignOfLife(models.Model):
    """When a process that runs for ever was last seen at work."""

    name = models.CharField(_("name"), max_length=40, unique=True)
    at = models.DateTimeField(_("time"))
    running_time = models.DurationField(default=dt.timedelta, db_default=dt.timedelta())  # see ``tasks.date_check``

    class Meta:
        verbose_name = _("heartbeat")
        verbose_name_plural = _("heartbeats")

    def __str__(self):
        return self.name

    @property
    def is_silent(self):
        return timezone.now() - self.at > SILENT_AFTER


class OrderedWork(models.Model):
    """What a person orders on a page and the worker does, so that the page can be left and found again.

    ``post.tasks.leases`` runs it. An app says what is done, what the states are called, and adds what comes of it,
    such as a file. ``done`` of ``total``: how far it is; ``problem``: why it stopped, for the person;
    ``claimed_at``: the lease.
    """

    class State(models.TextChoices):
        WAITING = "waiting", _("queued")
        RUNNING = "running", _("in preparation")
        DONE = "done", _("ready")
        FAILED = "failed", _("stopped")

    OPEN = ("waiting", "running")

    state = models.CharField(_("status"), max_length=7, choices=State.choices, default=State.WAITING, editable=False)
    done = models.PositiveIntegerField(_("done"), default=0, editable=False)
    total = models.PositiveIntegerField(pgettext_lazy("post", "total"), default=0, editable=False)
    problem = models.TextField(_("problem"), blank=True, editable=False)
    by = user_link(_("by"))
    language = models.CharField(max_length=2, default="fa", editable=False)
    at = models.DateTimeField(_("asked at"), default=timezone.now, editable=False)
    claimed_at = models.DateTimeField(null=True, blank=True, editable=False)
    ended_at = models.DateTimeField(_("ended at"), null=True, blank=True, editable=False)

    class Meta:
        abstract = True
        ordering = ["-at"]

    def __str__(self):
        return self.get_state_display()

    @property
    def key(self):
        return str(self.pk)

    @property
    def is_running(self):
        return self.state in self.OPEN


class SetAside(models.Model):
    """What the clock could not do, one row of a job or a whole job: kept until it was done, so that staff see it."""

    job = models.CharField(_("job"), max_length=120)
    row = models.CharField(_("related to"), max_length=200, blank=True)
    problem = models.CharField(_("problem"), max_length=120, blank=True)
    tries = models.PositiveIntegerField(_("attempts"), default=0)
    since = models.DateTimeField(_("since"), default=timezone.now)
    next_try_at = models.DateTimeField(_("next attempt at"), default=timezone.now)

    class Meta:
        verbose_name = _("failed jobs")
        verbose_name_plural = _("failed jobs")
        ordering = ["since", "pk"]
        constraints = [once(["job", "row"], "set_aside_once")]

    def __str__(self):
        return f"{self.job} {self.row}".strip()
