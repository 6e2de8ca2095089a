"""What firms can do: a tree of goods and services of the field, loaded as data."""

from django.db import models
from django.db.models import F, Q
from django.utils.translation import gettext_lazy as _

from core.db.constraints import always
from council.models import Section
from council.models.cluster import in_language
from persian.fields import NormalisedCharField, SortKeyField, optional_link


class Capability(models.Model):
    """One good or service; a firm picks leaves, a search finds whoever is at or below what was asked."""

    key = models.SlugField(_("key"), max_length=60, unique=True)
    parent = optional_link("self", _("parent capability"), related_name="children")
    name = NormalisedCharField(_("name"), max_length=120)
    name_en = NormalisedCharField(_("name in English"), max_length=120, blank=True)
    other_words = NormalisedCharField(
        _("synonyms"), max_length=300, blank=True, db_default="",
        help_text=_("Everyday terms, separated by commas. They are used to match tender notices."),
    )  # fmt: skip
    section = optional_link(
        Section, _("sector"), related_name="capabilities", on_delete=models.SET_NULL,
        help_text=_(
            "Requests for this capability are listed under this sector. If left blank, the parent capability’s sector "
            "is used."),
    )  # fmt: skip
    order = models.PositiveSmallIntegerField(_("order"), default=0)
    sort_text = SortKeyField(source="name")

    class Meta:
        verbose_name = _("capability")
        verbose_name_plural = _("capabilities")
        ordering = ["order", "sort_text", "pk"]
        constraints = [
            always(
                Q(parent__isnull=True) | ~Q(parent=F("id")),
                "capability_not_its_own_parent",
                _("A capability cannot be its own parent."),
            )
        ]

    def __str__(self):
        return in_language(self.name, self.name_en)

    @property
    def search_words(self):
        return f"{self.name} {self.name_en} {self.other_words}"
