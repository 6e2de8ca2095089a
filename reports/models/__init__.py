"""The price index by which amounts of different years are compared."""

from decimal import Decimal

from django.core.validators import MinValueValidator
from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from core.db.constraints import always
from council.models import ProgramYear
from persian.digits import localised
from persian.fields import NormalisedCharField
from reports.models.news import NewsItem

__all__ = ["NewsItem", "PriceIndex"]


class PriceIndex(models.Model):
    """The average price level of one programme year. Only the ratio between two years is ever used."""

    year = models.OneToOneField(
        ProgramYear, on_delete=models.CASCADE, related_name="price_index", verbose_name=_("year")
    )
    value = models.DecimalField(
        _("price index"),
        max_digits=10,
        decimal_places=2,
        validators=[MinValueValidator(Decimal(1))],
        help_text=_(
            "The index level, not the inflation rate: 100, then 145 after a 45% rise. Use one base for all years."
        ),
    )
    source = NormalisedCharField(
        _("source"), max_length=200, help_text=_("Who published the index, and which one it is. This is public.")
    )
    source_en = NormalisedCharField(_("English version"), max_length=200, blank=True)
    is_sample = models.BooleanField(_("sample"), default=False, editable=False)

    class Meta:
        verbose_name = _("price index")
        verbose_name_plural = _("price indices")
        ordering = ["-year__year"]
        constraints = [always(Q(value__gt=0), "priceindex_is_positive")]

    def __str__(self) -> str:
        return _("Price index %(year)s") % {"year": localised(self.year.year)}

    @property
    def key(self) -> str:
        return str(self.year.year)
