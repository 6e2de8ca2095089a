"""Partners in a joint bid."""

from typing import Any

from django.db import models
from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from accounts.domain.current_user import AnyUser
from core.db.constraints import always, once
from market.models.need import WHOLE, NeedAnswer
from members.models import Firm, Network
from persian.fields import NormalisedCharField, part_of, required_link


class AnswerPartnerQuerySet(models.QuerySet["AnswerPartner"]):
    def visible_to(self, user: AnyUser) -> AnswerPartnerQuerySet:
        """Partners of bids that the user may see, and invitations to the user's firms."""
        if not user.is_authenticated:
            return self.none()
        answers = NeedAnswer.objects.visible_to(user).values("pk")
        return self.filter(Q(answer__in=answers) | Q(firm__in=Firm.objects.of(user).values("pk")))

    def confirmed(self) -> AnswerPartnerQuerySet:
        return self.filter(confirmed_at__isnull=False)

    def waiting(self, now: Any) -> AnswerPartnerQuerySet:
        """Unanswered invitations for open requests."""
        needs = {"answer__need__state": "open", "answer__need__deadline__gt": now}
        return self.filter(confirmed_at=None, answer__state=NeedAnswer.State.SUBMITTED, **needs)


def with_partners(answers: models.QuerySet[NeedAnswer]) -> models.QuerySet[NeedAnswer]:
    """Prefetch each bid's confirmed partners as ``joined``. One extra query."""
    partners = AnswerPartner.objects.confirmed().select_related("firm")
    return answers.prefetch_related(models.Prefetch("partners", partners, to_attr="joined"))


class AnswerPartner(models.Model):
    """A firm of the same network invited to join a bid. The leader has the remaining share.

    It is a partner once it confirms, and must confirm again if the bid or its share changes (``asked_at``). Leaving
    deletes the row.
    """

    answer = part_of(NeedAnswer, _("bid"), related_name="partners")
    firm = required_link(Firm, _("firm"), related_name="joint_answers")
    network = required_link(Network, _("network"), related_name="joint_answers")
    share = models.DecimalField(_("share (percent)"), max_digits=5, decimal_places=2)
    task = NormalisedCharField(_("part of the work"), max_length=300)
    asked_at = models.DateTimeField(_("asked at"), default=timezone.now, editable=False)
    confirmed_at = models.DateTimeField(_("confirmed at"), null=True, blank=True, editable=False)
    former_member = models.BooleanField(
        _("not a member when the outcome was recorded"), default=False, db_default=False, editable=False
    )

    objects = AnswerPartnerQuerySet.as_manager()
    delivery: Any = None  # what the service that returned this row queued; not stored

    class Meta:
        verbose_name = _("bid partner")
        verbose_name_plural = _("bid partners")
        ordering = ["-share", "pk"]
        constraints = [
            once(["answer", "firm"], "answerpartner_once"),
            always(Q(share__gt=0, share__lt=WHOLE), "answerpartner_share_leaves_some"),
        ]

    def __str__(self) -> str:
        """Without firm or request: the admin lists what protects a network from deletion."""
        return str(self.pk)

    @property
    def key(self) -> str:
        """The audit log key, which must not identify the firm."""
        return f"{self.answer.key}/{self.pk}"

    @property
    def is_from_non_member(self) -> bool:
        """As for the bid itself."""
        is_undecided = self.answer.state == NeedAnswer.State.SUBMITTED
        return self.firm.state != Firm.State.ACTIVE if is_undecided else self.former_member

    @property
    def stamp(self) -> str:
        """The invitation's version, to detect confirmation from a stale page."""
        return f"{self.asked_at:%Y%m%d%H%M%S%f}"
