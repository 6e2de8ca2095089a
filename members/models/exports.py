"""A list on its way out as a spreadsheet: written by the worker, so that its page can be left."""

import uuid

from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from core.db.constraints import once
from filing.models import StoredFile
from members.registries.lists import kinds_of, word_of
from persian.fields import NormalisedCharField, optional_link
from post.models import OrderedWork


class ExportJobQuerySet(models.QuerySet):
    def visible_to(self, user):
        """A file is only for who ordered it, and only as long as that person may take such a list along."""
        return self.filter(by=user, kind__in=kinds_of(user)) if user.is_authenticated else self.none()


class ExportJob(OrderedWork):
    """One order. ``kind`` and ``query``: which list, with which filters; ``done`` of ``total`` rows.

    Thirty days after the end the file goes; who took which list along, when and how many rows stays.
    """

    class Ending(models.TextChoices):
        XLSX = "xlsx", "XLSX"
        CSV = "csv", "CSV"

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    kind = models.CharField(_("list type"), max_length=20, editable=False)
    query = models.CharField(max_length=2000, blank=True, editable=False)
    title = NormalisedCharField(_("list"), max_length=200, editable=False)
    ending = models.CharField(_("format"), max_length=4, choices=Ending.choices, editable=False)
    done = models.PositiveIntegerField(_("rows processed"), default=0, editable=False)
    total = models.PositiveIntegerField(_("rows"), default=0, editable=False)
    problem = models.TextField(blank=True, editable=False)
    file = optional_link(StoredFile, _("file"), on_delete=models.SET_NULL, related_name="+")

    objects = ExportJobQuerySet.as_manager()

    class Meta(OrderedWork.Meta):
        verbose_name = _("list export")
        verbose_name_plural = pgettext_lazy("files", "exports")
        constraints = [
            once(
                ["by", "kind", "query", "ending"],
                "exportjob_one_at_a_time",
                condition=Q(state__in=["waiting", "running"]),
            )
        ]

    def __str__(self):
        return f"{self.title} ({self.get_ending_display()})"

    @property
    def word(self):
        return word_of(self.kind)
