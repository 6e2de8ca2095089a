"""Visits and phone calls of staff to firms, and the action plans of joint actions."""

import datetime as dt
from typing import Any

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Exists, F, OuterRef, Q
from django.utils.translation import gettext_lazy as _

from accounts.domain.colleagues import staff_with
from accounts.domain.current_user import AnyUser
from actionplans.models import ActionPlan
from core.db.constraints import always
from core.db.subqueries import compiled_daily
from members.models import Firm, JointAction, Representative
from members.services.erasure import erased_slug
from persian.fields import NormalisedCharField, NormalisedTextField
from persian.jalali import format_day, today


def can_be_visited(firm: Firm) -> bool:
    """Applicants and former members too, unless their data was erased."""
    return firm.state not in (Firm.State.DRAFT, Firm.State.MERGED) and firm.slug != erased_slug(firm)


@compiled_daily
def visiting_staff() -> Any:
    return staff_with("reach.add_visit")


def left_to_colleagues(user: AnyUser | None) -> Any:
    """The firms that the user represents, if somebody who does not can record their visits."""
    own_people = Representative.objects.current().filter(firm=OuterRef(OuterRef("pk"))).values("user")
    return Firm.objects.of(user).filter(Exists(visiting_staff().exclude(pk__in=own_people)))


class VisitQuerySet(models.QuerySet["Visit"]):
    def visible_to(self, user: AnyUser) -> VisitQuerySet:
        """Staff only; a firm sees just the days, in ``reach.domain.activities``.

        On a firm that they represent: at most their own visits, where no colleague can make them.
        """
        if not user.has_perm("reach.view_visit"):
            return self.none()
        by_others = Q(firm__in=Firm.objects.of(user).values("pk")) & ~Q(visited_by=user.pk)
        return self.exclude(by_others | Q(firm__in=left_to_colleagues(user).values("pk")))

    def in_person(self) -> VisitQuerySet:
        return self.filter(kind=Visit.Kind.VISIT)

    def calls(self) -> VisitQuerySet:
        return self.filter(kind=Visit.Kind.CALL)

    def to_follow_up(self) -> VisitQuerySet:
        return self.filter(follow_up_on__isnull=False, followed_up_on=None)

    def due(self, day: dt.date) -> VisitQuerySet:
        return self.to_follow_up().filter(follow_up_on__lte=day)


class Visit(models.Model):
    """A visit or a phone call. Only a visit counts as reaching the firm.

    ``note`` and ``follow_up`` may name people. They are copied to no history table, audit entry or message.
    """

    class Kind(models.TextChoices):
        VISIT = "visit", _("Visit")
        CALL = "call", _("Phone call")

    firm = models.ForeignKey(Firm, models.PROTECT, related_name="visits", verbose_name=_("firm"))
    kind = models.CharField(
        _("type"),
        max_length=5,
        choices=Kind.choices,
        default=Kind.VISIT,
        db_default="visit",
        help_text=_("A visit counts in the public figure of firms reached. A phone call does not."),
    )
    visited_on = models.DateField(_("date"), db_index=True)
    visited_by = models.ForeignKey("accounts.User", models.PROTECT, related_name="+", verbose_name=_("visited by"))
    note = NormalisedTextField(_("notes"), max_length=2000, help_text=_("Only staff can read this."))
    plan = models.ForeignKey(
        ActionPlan, models.SET_NULL, null=True, blank=True, related_name="+", verbose_name=_("related action plan")
    )
    follow_up = NormalisedCharField(_("follow-up"), max_length=200, blank=True)
    follow_up_on = models.DateField(_("follow up by"), null=True, blank=True)
    followed_up_on = models.DateField(_("follow-up done on"), null=True, blank=True)
    is_sample = models.BooleanField(_("sample"), default=False, editable=False)
    row_version = models.PositiveIntegerField(default=0, editable=False)

    objects = VisitQuerySet.as_manager()

    class Meta:
        verbose_name = _("visit to a firm")
        verbose_name_plural = _("visits to firms")
        ordering = ["-visited_on", "-pk"]
        constraints = [
            always(Q(follow_up_on=None) | Q(follow_up_on__gte=F("visited_on")), "visit_follow_up_afterwards"),
            always(Q(followed_up_on=None) | Q(follow_up_on__isnull=False), "visit_done_needs_follow_up"),
        ]

    def __str__(self) -> str:
        """Without the firm: the admin's log stores this text, and a producer's name may have to be erased."""
        text = _("Call on %(day)s") if self.is_call else _("Visit on %(day)s")
        return str(text % {"day": format_day(self.visited_on)})

    @property
    def is_call(self) -> bool:
        return self.kind == self.Kind.CALL

    @property
    def key(self) -> str:
        return str(self.pk)

    def clean(self) -> None:
        errors = {}
        if self.visited_on and self.visited_on > today():
            errors["visited_on"] = _("The date cannot be in the future.")
        if (self.follow_up or self.followed_up_on) and not self.follow_up_on:
            errors["follow_up_on"] = _("Enter the date by which to follow up.")
        if self.visited_on and self.follow_up_on and self.follow_up_on < self.visited_on:
            errors["follow_up_on"] = _("The follow-up cannot be before the visit.")
        if self.visited_on and self.followed_up_on and not self.visited_on <= self.followed_up_on <= today():
            errors["followed_up_on"] = _("Enter a date between the visit and today.")
        same = Visit.objects.filter(firm=self.firm_id, kind=self.kind, visited_on=self.visited_on, note=self.note)
        if self.firm_id and self.visited_on and self.pk is None and same.exists():
            errors["note"] = (
                _("This call is already recorded, with the same date and notes.")
                if self.is_call
                else _("This visit is already recorded, with the same date and notes.")
            )
        if errors:
            raise ValidationError(errors)


class JointActionPlan(models.Model):
    """The action plan of a joint action. It is stored here because ``members`` does not know action plans."""

    action = models.OneToOneField(JointAction, models.CASCADE, related_name="plan_link", verbose_name=_("joint action"))
    plan = models.ForeignKey(ActionPlan, models.CASCADE, related_name="+", verbose_name=_("related action plan"))

    class Meta:
        verbose_name = _("related action plan")
        default_permissions = ()

    def __str__(self) -> str:
        return str(self.plan)


def plan_of(action: JointAction) -> ActionPlan | None:
    link: JointActionPlan | None = getattr(action, "plan_link", None)
    return link.plan if link else None
