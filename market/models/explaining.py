"""Clarifications of a buyer request: questions, answers and addenda.

They are never edited; a further addendum corrects a mistake.
"""

from typing import Any

from django.db import models
from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from accounts.domain.current_user import AnyUser
from core.db.constraints import always
from market.models.need import Need
from members.models import Firm
from persian.fields import NormalisedTextField, part_of, required_link, user_link


class NeedQuestionQuerySet(models.QuerySet["NeedQuestion"]):
    def visible_to(self, user: AnyUser) -> NeedQuestionQuerySet:
        """Answered questions are as visible as the request; others only to the asking firm and the buyer."""
        seen = self.filter(need__in=Need.objects.visible_to(user).values("pk"))
        own = Q(firm__in=Firm.objects.of(user).values("pk"))
        asked = Q(need__in=Need.objects.run_by(user).values("pk")) if user.is_authenticated else Q(pk__in=[])
        return seen.filter(Q(answered_at__isnull=False) | own | asked)

    def answered(self) -> NeedQuestionQuerySet:
        return self.filter(answered_at__isnull=False)

    def waiting(self) -> NeedQuestionQuerySet:
        return self.filter(answered_at__isnull=True)


class NeedQuestion(models.Model):
    """The asking firm is never shown, even to the buyer: bids are sealed, and so is interest in bidding."""

    need = part_of(Need, _("buyer request"), related_name="questions")
    firm = required_link(Firm, _("firm"), related_name="need_questions")
    text = NormalisedTextField(_("question"), max_length=1000)
    asked_by = user_link(pgettext_lazy("of a question", "asked by"), editable=False)
    asked_at = models.DateTimeField(_("asked at"), default=timezone.now, editable=False)
    answer = NormalisedTextField(_("answer"), max_length=2000, blank=True)
    answered_by = user_link(_("answered by"), null=True, editable=False)
    answered_at = models.DateTimeField(_("answered at"), null=True, editable=False)

    objects = NeedQuestionQuerySet.as_manager()
    delivery: Any = None  # what the service that returned this row queued; not stored

    class Meta:
        verbose_name = _("question about a request")
        verbose_name_plural = _("questions about requests")
        ordering = ["pk"]
        constraints = [
            always(~Q(text=""), "needquestion_asks_something"),
            always(
                Q(answered_at__isnull=True, answer="") | Q(answered_at__isnull=False) & ~Q(answer=""),
                "needquestion_answered_in_words",
            ),
        ]

    def __str__(self) -> str:
        return self.text[:80]

    @property
    def key(self) -> str:
        """The audit log key, which must not identify the firm."""
        return f"{self.need.number}/{self.pk}"


class NeedAddendum(models.Model):
    """Further words of the buyer, a new deadline, or a tender's ``corrections``: ``{field: [old, new]}``."""

    need = part_of(Need, _("buyer request"), related_name="addenda")
    text = NormalisedTextField(_("addendum"), max_length=2000, blank=True)
    deadline = models.DateTimeField(pgettext_lazy("market", "bid deadline"), null=True, blank=True)
    corrections = models.JSONField(_("corrections"), null=True, blank=True, editable=False)
    written_by = user_link(_("written by"), editable=False)
    written_at = models.DateTimeField(_("written at"), default=timezone.now, editable=False)

    class Meta:
        verbose_name = _("request addendum")
        verbose_name_plural = _("request addenda")
        ordering = ["pk"]
        constraints = [
            always(~Q(text="") | Q(deadline__isnull=False) | Q(corrections__isnull=False), "needaddendum_not_empty")
        ]

    def __str__(self) -> str:
        return self.text[:80]

    @property
    def corrected(self) -> list[tuple[Any, str, str]]:
        """(label, old value, new value) of each corrected field."""
        changes: dict[str, tuple[str, str]] = self.corrections or {}
        return [(field.verbose_name, *changes[field.name]) for field in Need._meta.fields if field.name in changes]
