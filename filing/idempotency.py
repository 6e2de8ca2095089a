"""The transactional guard against repeated forms.

The middleware in ``filing.resubmission`` catches a double click on any form. A view that adds something also calls
``claim()`` or ``claim_post()``, which holds however late the repeat comes and whatever was sent in between.
"""

import hashlib
import json
import uuid
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from django import forms
from django.contrib import messages
from django.contrib.auth.base_user import AbstractBaseUser
from django.contrib.auth.models import AnonymousUser
from django.db import transaction
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.urls import reverse
from django.utils.datastructures import MultiValueDict
from django.utils.translation import gettext as _

from core.admin.admin import ListedAdmin
from filing.models import IdempotencyKey
from filing.services import claim_key

if TYPE_CHECKING:
    from django.db.models import Model

FIELD = "sent_once"
ADDED = "added_row"  # on the request
LEFT_OUT = ("csrfmiddlewaretoken", "_", "password")  # prefixes of fields that are not content


def new_key() -> str:
    return uuid.uuid4().hex


def digest(*parts: object) -> str:
    return hashlib.sha256(json.dumps([str(part) for part in parts]).encode()).hexdigest()


def content_digest(data: MultiValueDict[str, Any], files: MultiValueDict[str, Any], *parts: object) -> str:
    """Hash the submitted values and files. The files can be read again afterwards."""
    typed = [(name, values) for name, values in sorted(data.lists()) if not name.startswith(LEFT_OUT)]
    uploads = []
    for name in sorted(files):
        for file in files.getlist(name):
            content = hashlib.sha256()
            for chunk in file.chunks():
                content.update(chunk)
            file.seek(0)
            uploads.append((name, file.name, content.hexdigest()))
    return digest(typed, uploads, *parts)


def form_key(request: HttpRequest) -> str:
    """Identifies the rendered form: its own key, or else its CSRF token, which is masked differently each time."""
    sent = (request.POST.get(name) for name in (FIELD, "key", "csrfmiddlewaretoken"))
    return next(filter(None, sent), None) or new_key()


@dataclass(frozen=True)
class Claim:
    row: IdempotencyKey
    is_first: bool
    content: str = ""

    @property
    def is_same(self) -> bool:
        """Whether the first submission had the same content."""
        return self.row.result.startswith(self.content)

    @property
    def result(self) -> str:
        return self.row.result.partition("/")[2] if self.content else self.row.result

    def save_result(self, result: object) -> None:
        """Store what the first submission made, so that a repeat can be led to it."""
        self.row.result = f"{self.content}/{result}" if self.content else str(result)
        self.row.save(update_fields=["result"])


def claim(action: str, *identity: object, user: AbstractBaseUser | AnonymousUser | None, content: str = "") -> Claim:
    """Of one user's calls with the same action and identity, only one ``is_first``.

    Call it in the transaction that does the work: a refusal then releases the claim, and a simultaneous repeat waits.
    With a ``content_digest()``, the view can tell a repeat from the same form sent with other values.
    """
    row, is_first = claim_key(key=digest(action, user and user.pk, *identity), action=action[:80], user=user)
    claimed = Claim(row, is_first, content)
    if is_first and content:
        claimed.save_result("")
    return claimed


def claim_post(request: HttpRequest, action: str) -> Claim:
    """``claim()`` for a whole POST. The same form with other values is a new submission."""
    return claim(action, request.path, form_key(request), one_post(request, action), user=request.user)


class OnceForm(forms.Form):
    """Adds the idempotency key. It is removed from ``cleaned_data``, which services receive whole."""

    sent_once = forms.CharField(required=False, max_length=64, widget=forms.HiddenInput, initial=new_key)

    def full_clean(self) -> None:
        super().full_clean()
        getattr(self, "cleaned_data", {}).pop(FIELD, None)

    @property
    def changed_data(self) -> list[str]:
        return [name for name in super().changed_data if name != FIELD]


def one_post(request: HttpRequest, action: str) -> str:
    """Identify a submission by its user, action and content."""
    return content_digest(request.POST, request.FILES, request.user.pk, action)


class OnceAdmin(ListedAdmin):
    """Makes a ModelAdmin's add view idempotent. Invalid submissions are not recorded."""

    def changeform_view(
        self,
        request: HttpRequest,
        object_id: str | None = None,
        form_url: str = "",
        extra_context: dict[str, Any] | None = None,
    ) -> HttpResponse:
        if request.method != "POST" or object_id is not None or not request.POST.get(FIELD):
            return super().changeform_view(request, object_id, form_url, extra_context)
        with transaction.atomic():
            claimed = claim_post(request, f"add {self.opts.label_lower}")
            if claimed.is_first:
                response = super().changeform_view(request, object_id, form_url, extra_context)
                added = getattr(request, ADDED, None)
                if added is None:
                    claimed.row.delete()
                else:
                    claimed.save_result(added.pk)
                return response
        return self.answer_again(request, claimed.result)

    def log_addition(self, request: HttpRequest, obj: Model, message: Any) -> Any:
        """Django calls it for each row that a form has added."""
        setattr(request, ADDED, obj)
        return super().log_addition(request, obj, message)

    def answer_again(self, request: HttpRequest, key: str) -> HttpResponse:
        """Repeat the first response, unless the row has since been deleted."""
        row = self.get_object(request, key)
        if row is not None:
            return self.response_add(request, row)
        messages.info(request, _("This form has already been submitted. The record it added has since been deleted."))
        return HttpResponseRedirect(reverse(f"admin:{self.opts.app_label}_{self.opts.model_name}_changelist"))
