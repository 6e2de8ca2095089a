"""A public news item."""

from typing import Any

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Q
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from actionplans.models import ActionPlan
from core.db.constraints import always
from council.domain.office_texts import as_plain_text
from council.models import Meeting
from council.models.office import MARKDOWN
from filing.models import StoredFile
from persian.fields import NormalisedCharField, NormalisedTextField, optional_link
from persian.jalali import today
from persian.pairs import shown


class NewsItemQuerySet(models.QuerySet["NewsItem"]):
    def public(self) -> NewsItemQuerySet:
        return self.filter(is_published=True)

    def visible_to(self, user: Any) -> NewsItemQuerySet:
        """Those who write news also preview the drafts."""
        return self.all() if user.has_perm("reports.view_newsitem") else self.public()


class NewsItem(models.Model):
    title = NormalisedCharField(_("title"), max_length=200)
    title_en = NormalisedCharField(_("title in English"), max_length=200, blank=True)
    text = NormalisedTextField(_("text"), max_length=20_000, help_text=MARKDOWN)
    text_en = NormalisedTextField(_("text in English"), max_length=20_000, blank=True)
    date = models.DateField(_("date"), default=today, db_index=True)
    photo = optional_link(StoredFile, _("photo"), related_name="+", editable=False)
    photo_description = NormalisedCharField(
        _("description of the photo"), max_length=200, blank=True, help_text=_("For readers who cannot see the photo.")
    )
    photo_description_en = NormalisedCharField(_("description of the photo in English"), max_length=200, blank=True)
    plan = optional_link(ActionPlan, _("related action plan"), on_delete=models.SET_NULL, related_name="+")
    meeting = optional_link(Meeting, _("related meeting"), on_delete=models.SET_NULL, related_name="+")
    is_published = models.BooleanField(
        _("published"), default=False, help_text=_("Until this is ticked, only staff can see the item.")
    )
    changed_at = models.DateTimeField(_("changed at"), default=timezone.now, editable=False)
    is_sample = models.BooleanField(_("sample"), default=False, editable=False)
    row_version = models.PositiveIntegerField(default=0, editable=False)

    objects = NewsItemQuerySet.as_manager()

    shown_title = shown("title")
    shown_text = shown("text")
    shown_photo_description = shown("photo_description")

    class Meta:
        verbose_name = _("news item")
        verbose_name_plural = _("news items")
        ordering = ["-date", "-pk"]
        constraints = [
            always(Q(plan=None) | Q(meeting=None), "newsitem_one_subject", _("Choose a plan or a meeting, not both."))
        ]

    def __str__(self) -> str:
        return str(self.shown_title)

    def get_absolute_url(self) -> str:
        return reverse("reports:news_detail", args=[self.pk])

    @property
    def key(self) -> str:
        return str(self.pk)

    @property
    def plain_text(self) -> str:
        return as_plain_text(self.shown_text)

    def clean(self) -> None:
        if self.is_published and self.date and self.date > today():
            raise ValidationError({"date": _("A published item cannot be dated after today.")})
