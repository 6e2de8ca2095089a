"""The order to freeze an edition, which the worker carries out."""

from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from core.db.constraints import once
from editions.models.edition import YearEdition
from post.models import OrderedWork


class EditionJob(OrderedWork):
    """``done`` of ``total``: percent of the work."""

    edition = models.ForeignKey(
        YearEdition, on_delete=models.CASCADE, related_name="jobs", verbose_name=_("annual report")
    )
    language = models.CharField(max_length=2)
    done = models.PositiveSmallIntegerField(default=0)
    total = models.PositiveSmallIntegerField(default=100)

    class Meta:
        verbose_name = _("annual report finalisation")
        verbose_name_plural = _("annual report finalisations")
        ordering = ["-pk"]
        constraints = [once(["edition"], "editionjob_one_at_a_time", condition=Q(state__in=["waiting", "running"]))]

    def __str__(self):
        return f"{self.edition} · {self.get_state_display()}"
