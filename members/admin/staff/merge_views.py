"""Merging two records: staff pick the other one, read what will happen, and confirm."""

from collections.abc import Iterator
from typing import Any

from django import forms
from django.contrib import admin, messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.domain.current_user import signed_in_user
from accounts.views.guards.closed_forms import closed_form
from core.admin.pages import REFUSED, for_who_may
from core.forms.errors import refusal_in
from members.admin.staff.actions import EDIT, MERGE
from members.admin.staff.merge_forms import OTHER_CONSENTS, detail_fields, read_choices
from members.admin.staff.tabs import in_words
from members.admin.staff.views import frame, page_of
from members.domain.firm_fields import firm_field
from members.domain.merging_details import (
    FILLED,
    IDENTITY,
    PRECEDENCE,
    Details,
    merged_details,
    merged_joining_date,
    merged_state,
)
from members.domain.recipients import is_reachable
from members.models import Firm
from members.notifications.representatives import outcome_of
from members.registries import merging as rules
from members.services.duplicates import likeness, possible_duplicates
from members.services.membership import gaps_between, periods_of
from members.services.merging import conflicts_of, merge_firms, require_mergeable, stamp_of
from members.views.desk.views import posted
from persian.jalali import format_day

MOST_FOUND = 20
TITLE = gettext_lazy("Merge two records")
type Difference = tuple[Any, ...]  # a label, and the value in the kept record, in the duplicate and after the merge


class MergeForm(forms.Form):
    hides_optional = True

    seen = forms.CharField(widget=forms.HiddenInput)

    def __init__(self, *args: Any, conflicts: list[rules.Conflict], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.decided = [one for one in conflicts if not one.options]
        for one in conflicts:
            if options := one.options:
                self.fields[one.key] = forms.ChoiceField(
                    label=one.subject,
                    help_text=one.rule.outcome,
                    choices=options,
                    initial=None if one.rule.variants else options[0][0],
                    widget=forms.RadioSelect,
                )


@for_who_may([EDIT, MERGE])
def merge_page(request: HttpRequest, pk: int) -> HttpResponse:
    """The record in the URL survives; ``?duplicate=`` names the other."""
    keep = get_object_or_404(Firm, pk=pk)
    asked = request.GET.get("duplicate", "")
    if not (asked.isascii() and asked.isdecimal() and len(asked) < 19):
        return choose(request, keep)
    duplicate = get_object_or_404(Firm, pk=asked)
    try:
        require_mergeable(keep, duplicate, signed_in_user(request))
    except ValidationError as refusal:
        return closed_form(request, refusal.messages[0], back=page_of(keep))
    form = MergeForm(posted(request), conflicts=conflicts_of(keep, duplicate))
    fields = detail_fields(keep, duplicate)
    form.fields.update(fields)
    details = merged_details(keep, duplicate, read_choices((key, form[key]) for key in fields))
    stamp = stamp_of(keep, duplicate)
    is_current = form["seen"].data == stamp  # otherwise the merge refuses, and says why
    if form.is_valid() and is_current and request.POST.get("consents", "") != details.consent_changes:
        form.add_error(None, OTHER_CONSENTS)
    if form.is_valid():
        with refusal_in(form):
            choices = dict(form.cleaned_data)
            step = merge_firms(
                keep=keep, duplicate=duplicate, by=signed_in_user(request), seen=choices.pop("seen"), choices=choices
            )
            messages.success(request, _("The records were merged."))
            outcome_of(step).report(request)
            return redirect(page_of(keep))
    facts = {"firm": keep, "duplicate": duplicate, "form": form, "stamp": stamp}
    context = frame(request, title=TITLE, **facts, **preview(keep, duplicate, details))
    return render(request, "admin/members/member/merge.html", context, status=REFUSED if form.errors else 200)


def choose(request: HttpRequest, keep: Firm) -> HttpResponse:
    query = request.GET.get("q", "").strip()
    if query:
        found = admin.site.get_model_admin(Firm).get_search_results(request, Firm.objects.all(), query)[0]
    else:
        found = possible_duplicates(keep)
    found = found.filter(state__in=PRECEDENCE, is_sample=keep.is_sample).exclude(pk=keep.pk)
    found = found.exclude(representatives__user=signed_in_user(request))
    rows = [(other, likeness(keep, other)) for other in found[:MOST_FOUND]]
    context = frame(request, title=TITLE, firm=keep, query=query, found=rows)
    return render(request, "admin/members/member/merge_choose.html", context)


def preview(keep: Firm, duplicate: Firm, details: Details) -> dict[str, Any]:
    moving = rules.moving()
    counts = [
        (capfirst(relation.model._meta.verbose_name_plural), relation.of(duplicate).count())
        for relation, rule in moving
        if not rule.is_confidential
    ]
    known = keep.representatives.current().values("user")
    return {
        "differences": [
            *compare_fields(keep, duplicate, details),
            *compare_joining_dates(keep, duplicate),
            *compare_lists(keep, duplicate, details),
        ],
        "is_reachable": is_reachable(keep),
        "has_two_identifiers": has_two_identifiers(keep, duplicate),
        "withdrawn": [firm_field(name).verbose_name for name in details.withdrawn],
        "granted": [firm_field(name).verbose_name for name in details.granted],
        "consent_changes": details.consent_changes,
        "counts": [(label, count) for label, count in counts if count],
        "notes": [rule.note for _relation, rule in moving if rule.note],
        "newcomers": list(duplicate.representatives.current().exclude(user__in=known).select_related("user")),
        "gaps": gaps_between([*periods_of(keep), *periods_of(duplicate)]),
    }


def compare_fields(keep: Firm, duplicate: Firm, details: Details) -> Iterator[Difference]:
    results = {name: details.values[name] for name in (*IDENTITY, *FILLED, "is_listed") if name != "wants_requests"}
    results["state"] = merged_state(keep, duplicate)
    for name, result in results.items():
        field = firm_field(name)
        values = (getattr(keep, name), getattr(duplicate, name), result)
        if values[0] != values[1]:
            yield capfirst(field.verbose_name), *(in_words(field, value) for value in values)


def compare_joining_dates(keep: Firm, duplicate: Firm) -> Iterator[Difference]:
    if keep.active_since != duplicate.active_since:
        days = (keep.active_since, duplicate.active_since, merged_joining_date(keep, duplicate))
        yield _("Member since"), *(format_day(day) if day else "—" for day in days)


def compare_lists(keep: Firm, duplicate: Firm, details: Details) -> Iterator[Difference]:
    for name, rows in details.lists.items():
        lists = (list(getattr(keep, name).all()), list(getattr(duplicate, name).all()), rows)
        if lists[0] != lists[1]:
            texts = (_(", ").join(map(str, one)) or "—" for one in lists)
            yield capfirst(firm_field(name).verbose_name), *texts


def has_two_identifiers(keep: Firm, duplicate: Firm) -> bool:
    """Whether the records have different national IDs or licence numbers, and so may be two firms."""
    return any(
        getattr(keep, name) and getattr(duplicate, name) not in (None, getattr(keep, name))
        for name in ("national_id", "licence_number")
    )
