"""The closing report: the text that staff edit, and its published versions."""

from typing import Any

from django.contrib.auth.models import AnonymousUser
from django.core.exceptions import ValidationError
from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from accounts.domain.current_user import AnyUser
from accounts.models import User
from core.db.constraints import always
from council.models import ProgramYear
from editions.models.edition import YearEdition
from filing.append_only import AppendOnlyQuerySet
from persian.digits import localised
from persian.fields import NormalisedCharField, NormalisedTextField, user_link

CRITERIA = ("relevance", "coherence", "effectiveness", "efficiency", "impact", "sustainability")
LONGEST = 6000


def judgement(name: Any, question: Any) -> Any:
    return NormalisedTextField(name, max_length=LONGEST, blank=True, help_text=question)


def english() -> Any:
    return NormalisedTextField(_("English version"), max_length=LONGEST, blank=True)


class ClosingReportQuerySet(models.QuerySet["ClosingReport"]):
    def visible_to(self, user: AnyUser) -> ClosingReportQuerySet:
        return self if user.has_perm("editions.view_closingreport") else self.filter(is_published=True)


class ClosingReport(models.Model):
    """The judgements under the six usual evaluation headings. A programme has one."""

    id = models.PositiveSmallIntegerField(primary_key=True, default=1, editable=False)
    relevance = judgement(pgettext_lazy("evaluation", "relevance"), _("Did the programme address what firms needed?"))
    relevance_en = english()
    coherence = judgement(pgettext_lazy("evaluation", "coherence"), _("How well did it fit with other programmes?"))
    coherence_en = english()
    effectiveness = judgement(pgettext_lazy("evaluation", "effectiveness"), _("Did it achieve its objectives?"))
    effectiveness_en = english()
    efficiency = judgement(pgettext_lazy("evaluation", "efficiency"), _("Were money and time used well?"))
    efficiency_en = english()
    impact = judgement(pgettext_lazy("evaluation", "impact"), _("What wider difference did it make, good or bad?"))
    impact_en = english()
    sustainability = judgement(pgettext_lazy("evaluation", "sustainability"), _("What will last after it ends?"))
    sustainability_en = english()
    signatory = NormalisedCharField(
        _("signatory"), max_length=160, blank=True, db_default="", help_text=_("Optional. Name and position.")
    )
    signatory_en = NormalisedCharField(_("English version"), max_length=160, blank=True, db_default="")
    is_published = models.BooleanField(
        _("published"), default=False, help_text=_("Anyone can then download the report from the results page.")
    )
    is_sample = models.BooleanField(_("sample"), default=False, editable=False)

    objects = ClosingReportQuerySet.as_manager()

    class Meta:
        verbose_name = _("closing report")
        verbose_name_plural = _("closing report")
        constraints = [always(models.Q(id=1), "closingreport_is_single")]

    def __str__(self) -> str:
        return str(_("Closing report"))

    @property
    def key(self) -> str:
        return str(self.pk)

    def clean(self) -> None:
        if not self.is_published:
            return
        problems = {name: _("Write this before publishing the report.") for name in CRITERIA if not getattr(self, name)}
        if not YearEdition.objects.published().filter(year__in=ProgramYear.objects.of_programme()).exists():
            problems["is_published"] = _("The closing report needs at least one published annual report.")
        if problems:
            raise ValidationError(problems)


class ClosingVersionQuerySet(AppendOnlyQuerySet):
    def visible_to(self, user: User | AnonymousUser) -> ClosingVersionQuerySet:
        return self.filter(models.Exists(ClosingReport.objects.visible_to(user)))


class ClosingVersion(models.Model):
    """What one publication fixed; ``editions.domain.closing.document`` describes it. Append-only."""

    number = models.PositiveSmallIntegerField(_("version"), unique=True, editable=False)
    document = models.JSONField(_("document"), editable=False)
    published_at = models.DateTimeField(_("published at"), editable=False)
    published_by = user_link(_("by"), null=True, editable=False)
    is_sample = models.BooleanField(_("sample"), default=False, editable=False)

    objects = ClosingVersionQuerySet.as_manager()

    class Meta:
        verbose_name = _("version of the closing report")
        verbose_name_plural = _("versions of the closing report")
        ordering = ["-number"]
        default_permissions = ()

    def __str__(self) -> str:
        return _("Version %(number)s") % {"number": localised(self.number)}

    @property
    def key(self) -> str:
        return str(self.number)
