"""A page's actions: they fill its button, ⋯ menu and dialogs, and a posted ``act`` runs one of them."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import KW_ONLY, dataclass
from functools import cached_property
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import PermissionDenied, ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _

from core.admin.pages import REFUSED
from core.forms.errors import add_refusal


@dataclass(frozen=True)
class Action:
    """A link to ``url``, or a button that calls ``perform(**form.cleaned_data)``.

    ``done`` and ``success_url`` may be functions of the result. ``is_offered`` decides only what is shown: a stale page
    can still post the action, and ``perform`` then refuses it with a ValidationError.
    """

    name: str
    label: object
    _keywords: KW_ONLY
    url: str = ""
    perform: Callable[..., Any] | None = None
    form_class: Callable[..., forms.BaseForm] = forms.Form
    consequences: Sequence[object] = ()
    done: object = ""
    success_url: str | Callable[[Any], str] = ""
    permission: str | Iterable[str] = ()
    is_offered: bool = True
    is_primary: bool = False
    is_destructive: bool = False
    in_menu: bool = True

    def is_allowed(self, user: Any) -> bool:
        return bool(user.has_perms([self.permission] if isinstance(self.permission, str) else self.permission))


class BoundAction:
    """An action with its form."""

    def __init__(self, action: Action, **posted: Any) -> None:
        self.action = action
        self.form = action.form_class(**posted)
        if not self.form.prefix:
            self.form.auto_id = f"id_{action.name}_%s"  # a page's forms may share field names

    @property
    def has_dialog(self) -> bool:
        return bool(self.action.consequences or self.form.visible_fields())


class Actions:
    """The actions of one request. ``admin/base.html`` renders them if the context has them as ``page_actions``."""

    def __init__(self, request: HttpRequest, actions: Iterable[Action], *, default: str = "") -> None:
        self.request = request
        self.default = default
        self.actions: dict[str, Action] = {}
        for action in actions:
            self.actions.setdefault(action.name, action)  # so a record's own “edit” replaces the standard one
        self.posted: BoundAction | None = None
        self.status = 200

    def dispatch(self, success_url: str = "") -> HttpResponse | None:
        """Run the posted action and redirect. None means that the page must be rendered, with ``status``."""
        request = self.request
        if request.method != "POST":
            return None
        self.status = REFUSED
        action = self.actions.get(request.POST.get("act", self.default))
        candidates = [action] if action and action.perform else self.actions.values()
        if not any(one.perform and one.is_allowed(request.user) for one in candidates):
            raise PermissionDenied
        if action is None or action.perform is None:
            return None
        self.posted = BoundAction(action, data=request.POST, files=request.FILES)
        form = self.posted.form
        if not form.is_valid():
            return None
        try:
            result = action.perform(**form.cleaned_data)
        except ValidationError as refusal:
            self.status = getattr(refusal, "status", REFUSED)
            add_refusal(form, refusal)
            return None
        if done := action.done(result) if callable(action.done) else action.done:
            messages.success(request, str(done))
        url = action.success_url(result) if callable(action.success_url) else action.success_url
        return redirect(url or success_url or request.get_full_path())

    @cached_property
    def offered(self) -> dict[str, BoundAction]:
        return {
            name: self.refused_dialog.get(name) or BoundAction(action)
            for name, action in self.actions.items()
            if action.is_offered and action.is_allowed(self.request.user)
        }

    @property
    def refused_dialog(self) -> dict[str, BoundAction]:
        return {self.posted.action.name: self.posted} if self.posted and self.posted.has_dialog else {}

    @property
    def primary(self) -> BoundAction | None:
        return next((item for item in self.offered.values() if item.action.is_primary), None)

    @property
    def menu(self) -> list[BoundAction]:
        return [item for item in self.offered.values() if item.action.in_menu and item is not self.primary]

    @property
    def dialogs(self) -> list[BoundAction]:
        """A refused one comes first, and keeps its input even if the action is no longer offered."""
        return [item for item in (self.refused_dialog | self.offered).values() if item.has_dialog]

    @property
    def media(self) -> forms.Media:
        return sum((item.form.media for item in self.dialogs), forms.Media())

    @property
    def refusals(self) -> list[str]:
        """The errors that no dialog shows."""
        if self.status == 200 or self.refused_dialog:
            return []
        if self.posted is None:
            return [_("Choose an action.")]
        return [str(message) for errors in self.posted.form.errors.values() for message in errors]
