"""The confirmation of erasing a person, who may be a user or a learner."""

from collections.abc import Callable
from functools import partial
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.forms.erasure import PseudonymiseForm
from accounts.registries.personal_data import erasure_notices
from core.admin.confirmation import confirm_step


def confirm_erasure(
    request: HttpRequest,
    person: Any,
    *,
    contact: str,
    other_names: list[str],
    erase: Callable[[list[str]], object],
    **texts: Any,
) -> HttpResponse:
    """``erase`` gets those of ``other_names`` that were confirmed as the person's."""
    admin_page = f"admin:{person._meta.app_label}_{person._meta.model_name}"
    return confirm_step(
        request,
        model=type(person),
        subject=f"{person.full_name} \u2066{contact}\u2069",
        form_class=partial(PseudonymiseForm, person=person, other_names=other_names),
        save=lambda form: erase(form.aliases),
        button=_("Remove permanently"),
        is_final=True,
        back=reverse(f"{admin_page}_change", args=[person.pk]),
        success_url=reverse(f"{admin_page}_changelist"),
        details="admin/accounts/erasure_notices.html",
        context={"notices": erasure_notices([person])},
        **texts,
    )
