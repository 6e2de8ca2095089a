"""A form that adds a row carries a key: sent twice, it adds one row, and both answers lead to it."""

import hashlib
import json
import uuid
from typing import TYPE_CHECKING, Any

from django import forms
from django.contrib import messages
from django.db import transaction
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.urls import reverse
from django.utils.translation import gettext as _

from core.admin.admin import ListedAdmin
from filing.services import claim_key

if TYPE_CHECKING:
    from django.db.models import Model

FIELD = "sent_once"
ADDED = "added_row"  # on the request
LEFT_OUT = ("csrfmiddlewaretoken", "_", "password")  # beginnings of names that say nothing of the row


def new_key() -> str:
    return uuid.uuid4().hex


class OnceForm(forms.Form):
    """Adds the key to a form. It is no part of what the form says: services are given ``cleaned_data`` whole."""

    sent_once = forms.CharField(required=False, max_length=64, widget=forms.HiddenInput, initial=new_key)

    def full_clean(self) -> None:
        super().full_clean()
        getattr(self, "cleaned_data", {}).pop(FIELD, None)

    @property
    def changed_data(self) -> list[str]:
        return [name for name in super().changed_data if name != FIELD]


def one_post(request: HttpRequest, action: str) -> str:
    """What makes this post of this person one of a kind; the same page with other words in it is another post."""
    facts = [(name, request.POST.getlist(name)) for name in sorted(request.POST) if not name.startswith(LEFT_OUT)]
    files = [(name, file.name, file.size) for name in request.FILES for file in request.FILES.getlist(name)]
    text = json.dumps([request.user.pk, action, facts, files], default=str)
    return hashlib.sha256(text.encode()).hexdigest()


class OnceAdmin(ListedAdmin):
    """The part of a ModelAdmin that adds a row once. A refused form leaves no trace and is checked anew."""

    def changeform_view(
        self,
        request: HttpRequest,
        object_id: str | None = None,
        form_url: str = "",
        extra_context: dict[str, Any] | None = None,
    ) -> HttpResponse:
        if request.method != "POST" or object_id is not None or not request.POST.get(FIELD):
            return super().changeform_view(request, object_id, form_url, extra_context)
        action = f"add {self.opts.label_lower}"
        with transaction.atomic():
            claimed, is_first = claim_key(key=one_post(request, action), action=action[:80], user=request.user)
            if is_first:
                response = super().changeform_view(request, object_id, form_url, extra_context)
                added = getattr(request, ADDED, None)
                if added is None:
                    claimed.delete()
                else:
                    claimed.result = str(added.pk)
                    claimed.save(update_fields=["result"])
                return response
        return self.answer_again(request, claimed.result)

    def log_addition(self, request: HttpRequest, obj: "Model", message: Any) -> Any:
        """Django calls it for each row that a form has added."""
        setattr(request, ADDED, obj)
        return super().log_addition(request, obj, message)

    def answer_again(self, request: HttpRequest, key: str) -> HttpResponse:
        """As the first time; the row may have been deleted since."""
        row = self.get_object(request, key)
        if row is not None:
            return self.response_add(request, row)
        messages.info(request, _("This form has already been submitted. The record it added has since been deleted."))
        return HttpResponseRedirect(reverse(f"admin:{self.opts.app_label}_{self.opts.model_name}_changelist"))
