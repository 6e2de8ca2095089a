"""Search text for the register of decisions."""

from django.db import models
from django.utils.translation import gettext_lazy as _

from council.models.decision import Decision
from persian.text import search_key


class DecisionWords(models.Model):
    """An adopted decision's number and text, normalised by ``search_key()``: databases cannot fold Persian.

    Written on adoption and correction. A scheduled job adds missing rows.
    """

    decision = models.OneToOneField(Decision, on_delete=models.CASCADE, primary_key=True, related_name="words")
    key = models.TextField()

    class Meta:
        verbose_name = _("search terms for a decision")
        verbose_name_plural = _("decision search terms")

    def __str__(self) -> str:
        return self.key[:60]


def key_of(decision: Decision) -> str:
    return search_key(" ".join(filter(None, (decision.number, decision.text, decision.text_en))))
