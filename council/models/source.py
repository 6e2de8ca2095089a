"""Published texts that reported on the cluster, and what they quote."""

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from core.db.constraints import once
from persian.fields import NormalisedCharField, NormalisedTextField


class Source(models.Model):
    """A published text that reported facts about the cluster, such as a news item; kept word for word."""

    title = NormalisedCharField(_("title"), max_length=300)
    title_en = NormalisedCharField(_("title in English"), max_length=300, blank=True)
    number = models.CharField(_("number"), max_length=40, unique=True)
    agency = NormalisedCharField(_("news agency"), max_length=120)
    published_on = models.DateField(_("published on"))
    text = NormalisedTextField(_("text"))

    class Meta:
        verbose_name = _("source")
        verbose_name_plural = _("sources")
        ordering = ["-published_on"]

    def __str__(self) -> str:
        return str(self.title)

    @property
    def key(self) -> str:
        return self.number


class Statement(models.Model):
    """What somebody said according to a source; shown where its topic belongs."""

    class Topic(models.TextChoices):
        IDEAS = "ideas", _("ideas")
        STRENGTHS_WEAKNESSES = "strengths_weaknesses", _("strengths and weaknesses")
        HANDOVER = "handover", _("handover")
        COOPERATION = "cooperation", _("cooperation")
        TRAININGS = "trainings", pgettext_lazy("council", "courses")
        MARKET = "market", _("market")

    source = models.ForeignKey(Source, on_delete=models.CASCADE, related_name="statements", verbose_name=_("source"))
    order = models.PositiveSmallIntegerField(_("order"))
    topic = models.CharField(_("topic"), max_length=24, choices=Topic.choices)
    speaker = NormalisedCharField(_("speaker"), max_length=120)
    text = NormalisedTextField(_("text"))

    class Meta:
        verbose_name = _("quotation")
        verbose_name_plural = _("quotations")
        ordering = ["source", "order"]
        constraints = [once(["source", "order"], "statement_order_once")]

    def __str__(self) -> str:
        return f"{self.speaker}: {self.get_topic_display()}"
