"""Editable public texts of the cluster's office."""

from django.db import models
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from persian.fields import NormalisedTextField
from persian.pairs import shown

MARKDOWN = _("Start a line with # for a heading or - for a list item. Leave a blank line between paragraphs.")


class SitePage(models.Model):
    """A Markdown page. While it is blank, the bundled default is shown."""

    class Key(models.TextChoices):
        ABOUT = "about", _("About the cluster")
        JOINING = "joining", _("Who can join")
        PRIVACY = "privacy", _("Privacy")
        ACCESSIBILITY = "accessibility", _("Accessibility")

    name = models.CharField(_("page"), max_length=13, choices=Key.choices, unique=True)
    text = NormalisedTextField(_("text"), max_length=20_000, blank=True, help_text=MARKDOWN)
    text_en = NormalisedTextField(_("text in English"), max_length=20_000, blank=True)
    changed_at = models.DateTimeField(_("changed at"), default=timezone.now, editable=False)
    row_version = models.PositiveIntegerField(default=0, editable=False)

    class Meta:
        verbose_name = _("site page")
        verbose_name_plural = _("site pages")
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.get_name_display())

    @property
    def key(self) -> str:
        return self.name

    shown_text = shown("text")
