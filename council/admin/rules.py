"""Voting rules, entered and shown as sentences. A rule that was used stays as it is; a new one starts later."""

from collections.abc import Iterator
from fractions import Fraction
from typing import Any

from django import forms
from django.contrib import admin
from django.http import HttpRequest
from django.utils.html import format_html, format_html_join
from django.utils.translation import gettext_lazy as _

from council.admin.base import CouncilAdmin
from council.domain.rule_sentences import MAIL_RULE, MEETING_RULE, Sentence
from council.models import CouncilRule, Decision, MailRule
from council.services.programme import first_day
from filing.versions import VersionedModelForm
from persian.jalali import today

OTHER = "other"


class RuleForm(VersionedModelForm):
    """Each share is chosen in words; its two number fields count only for “another share”."""

    sentences: tuple[Sentence, ...] = ()

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.asked = [sentence for sentence in self.sentences if sentence.columns[0] in self.fields]
        for sentence in self.asked:
            share = sentence.share_of(self.instance) if self.instance.pk else sentence.default
            choices = [*((str(value), words) for value, words in sentence.shares.items()), (OTHER, _("another share"))]
            self.fields[sentence.name] = forms.ChoiceField(
                label=sentence.label,
                choices=choices,
                required=False,
                initial=str(share) if share in sentence.shares else OTHER,
                widget=forms.Select({"aria-label": sentence.label}),
            )
            for column in sentence.columns:
                self.fields[column].required = False

    def clean(self) -> dict[str, Any]:
        cleaned: dict[str, Any] = super().clean() or self.cleaned_data
        for sentence in self.asked:
            chosen = cleaned.get(sentence.name) or OTHER
            if chosen != OTHER:
                self.take(sentence, Fraction(chosen))
            for column in sentence.columns:
                if cleaned.get(column) is None and column not in self.errors:
                    self.add_error(column, self.fields[column].error_messages["required"])
        return cleaned

    def take(self, sentence: Sentence, share: Fraction) -> None:
        """Use the chosen share, whatever is left in its hidden number fields."""
        for column, value in zip(sentence.columns, share.as_integer_ratio(), strict=True):
            self.errors.pop(column, None)
            self.cleaned_data[column] = value

    def lines(self) -> Iterator[dict[str, Any]]:
        for sentence in self.asked:
            choice = self[sentence.name]
            numbers = [self[column] for column in sentence.columns]
            yield {"text": format_html(str(sentence.text), share=choice), "choice": choice, "numbers": numbers}

    def other_fields(self) -> list[forms.BoundField]:
        in_sentences = {name for sentence in self.asked for name in (sentence.name, *sentence.columns)}
        return [field for field in self if field.name not in in_sentences]


class MeetingRuleForm(RuleForm):
    sentences = MEETING_RULE


class MailRuleForm(RuleForm):
    sentences = MAIL_RULE


class RuleAdmin(CouncilAdmin, admin.ModelAdmin):
    form: Any
    formfield_overrides: Any = CouncilAdmin.formfield_overrides  # type: ignore[misc]  # the bases disagree
    options: tuple[str, ...] = ()
    change_form_template = "admin/council/rule_form.html"
    readonly_fields = ["in_words"]

    def is_used(self, rule: Any) -> bool:
        raise NotImplementedError

    def has_change_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        return not (obj and self.is_used(obj)) and super().has_change_permission(request, obj)

    def has_delete_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        return not (obj and self.is_used(obj)) and super().has_delete_permission(request, obj)

    def get_fields(self, request: HttpRequest, obj: Any = None) -> list[Any]:
        if obj and not self.has_change_permission(request, obj):
            return ["in_words", *self.options, "valid_from"]
        return [*(sentence.columns for sentence in self.form.sentences), *self.options, "valid_from"]

    def get_changeform_initial_data(self, request: HttpRequest) -> dict[str, Any]:
        """The first rule holds from the programme's first day."""
        start = today() if self.model.objects.exists() else first_day()
        return {"valid_from": start, **super().get_changeform_initial_data(request)}

    @admin.display(description=_("rule"))
    def in_words(self, rule: Any) -> str:
        return format_html_join("", "<p>{}</p>", ((sentence.of(rule),) for sentence in self.form.sentences))


@admin.register(CouncilRule)
class CouncilRuleAdmin(RuleAdmin):
    form = MeetingRuleForm
    options = ("chair_casting_vote", "interested_count")
    list_display = ["valid_from", "in_words", "chair_casting_vote"]

    def is_used(self, rule: Any) -> bool:
        """A decision's snapshot names the rule by its first day. A revoked decision keeps its own copy of the rule."""
        return bool(Decision.objects.adopted().filter(snapshot__rule__valid_from=rule.key).exists())


@admin.register(MailRule)
class MailRuleAdmin(RuleAdmin):
    form = MailRuleForm
    options = ("majority_of",)
    list_display = ["valid_from", "in_words", "majority_of"]

    def is_used(self, rule: Any) -> bool:
        return bool(rule.ballots.exclude(decision__state=Decision.State.WITHDRAWN).exists())
