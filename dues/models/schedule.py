"""The fees of a year."""

import datetime as dt
from typing import Any

from django.core.exceptions import ValidationError
from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _
from simple_history.models import HistoricalRecords

from core.db.constraints import always
from members.models import Firm, Network
from persian.digits import localised
from persian.fields import NormalisedTextField
from persian.jalali import to_jalali, today, year_bounds, year_of
from persian.pairs import shown

MOST_RIALS = 10**13
YEARS_BACK = 5
MONTHS = 12


def fee_field(label: Any) -> models.BigIntegerField[int, int]:
    return models.BigIntegerField(label, validators=[MinValueValidator(0), MaxValueValidator(MOST_RIALS)])


class FeeScheduleQuerySet(models.QuerySet["FeeSchedule"]):
    def visible_to(self, _user: Any) -> FeeScheduleQuerySet:
        """The fees are public."""
        return self


def rated_size(size: str) -> str:
    """The size whose fee a member pays: the smallest, if its own is not recorded."""
    return size or Firm.Size.MICRO


class FeeSchedule(models.Model):
    """The dues of one Jalali year, by size of member. It needs no programme year: the network outlives those."""

    class Joining(models.TextChoices):
        FULL = "full", _("the full fee")
        MONTHS = "months", _("for the remaining months, including the month of joining")

    year = models.PositiveSmallIntegerField(_("year"), unique=True)
    starts_on = models.DateField(editable=False)
    ends_on = models.DateField(editable=False)
    network = models.ForeignKey(Network, models.PROTECT, related_name="+", verbose_name=_("payable to"))
    due_on = models.DateField(_("due date"))
    micro = fee_field(_("fee for micro members (rials)"))
    small = fee_field(_("fee for small members (rials)"))
    medium = fee_field(_("fee for medium members (rials)"))
    large = fee_field(_("fee for large members (rials)"))
    newcomers_pay = models.CharField(
        _("members who join during the year pay"),
        max_length=6,
        choices=Joining.choices,
        default="full",
        db_default="full",
    )
    instructions = NormalisedTextField(_("how to pay"), max_length=500, blank=True)
    instructions_en = NormalisedTextField(_("how to pay, in English"), max_length=500, blank=True)
    is_sample = models.BooleanField(_("sample"), default=False, editable=False)
    row_version = models.PositiveIntegerField(default=0, editable=False)

    objects = FeeScheduleQuerySet.as_manager()
    history = HistoricalRecords()

    class Meta:
        verbose_name = _("yearly fee")
        verbose_name_plural = _("yearly fees")
        ordering = ["-year"]
        constraints = [always(Q(micro__gte=0, small__gte=0, medium__gte=0, large__gte=0), "feeschedule_not_negative")]

    def __str__(self) -> str:
        return str(_("Dues for %(year)s") % {"year": localised(self.year)})

    shown_instructions = shown("instructions")

    @property
    def key(self) -> str:
        return str(self.year)

    @property
    def fees(self) -> list[tuple[Any, int]]:
        """Each size's label with its fee."""
        return [(label, self.fee_for(size)) for size, label in Firm.Size.choices]

    def fee_for(self, size: str, months: int = MONTHS) -> int:
        """Rounded down to a whole rial."""
        return int(getattr(self, rated_size(size))) * months // MONTHS

    def months_from(self, joined_on: dt.date | None) -> int:
        """For how many months a firm pays if it joins on that day."""
        if self.newcomers_pay == self.Joining.MONTHS and joined_on and self.starts_on <= joined_on <= self.ends_on:
            return MONTHS + 1 - int(to_jalali(joined_on)[1])
        return MONTHS

    def clean(self) -> None:
        if self.year is None:
            return
        current = year_of(today())
        if self.pk is None and not current - YEARS_BACK <= self.year <= current + 1:
            years = {"first": localised(current - YEARS_BACK), "last": localised(current + 1)}
            raise ValidationError({"year": _("Enter a year from %(first)s to %(last)s.") % years})
        self.starts_on, self.ends_on = year_bounds(self.year)
        if self.due_on is not None and not self.starts_on <= self.due_on <= self.ends_on:
            raise ValidationError({"due_on": _("The due date must be within the year of the fee.")})
