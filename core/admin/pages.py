"""Helpers for custom admin pages: the permission check, the template context and the status of a refused form."""

from collections.abc import Callable, Iterable
from typing import Any

from django.contrib import admin
from django.contrib.auth.decorators import permission_required
from django.db.models import Model
from django.http import HttpRequest
from django.views.decorators.http import require_http_methods

REFUSED = 422  # the form is shown again with its input
LATE = 409  # likewise, because somebody else changed the record first
View = Callable[..., Any]
read_or_write = require_http_methods(["GET", "HEAD", "POST"])


def for_who_may(permission: str | Iterable[str]) -> Callable[[View], View]:
    """Decorate a form view so that it requires the permission."""
    return lambda view: read_or_write(permission_required(permission, raise_exception=True)(view))


def frame(request: HttpRequest, model: type[Model] | None = None, /, **context: Any) -> dict[str, Any]:
    """The context of a custom admin page, which belongs to ``model`` if one is given."""
    return admin.site.each_context(request) | ({"opts": model._meta} if model else {}) | context


def framed(model: type[Model]) -> Callable[..., dict[str, Any]]:
    """``frame`` for the pages of one model."""
    return lambda request, **context: frame(request, model, **context)


def admin_layout(request: HttpRequest) -> dict[str, Any]:
    """The context that shows a child of ``private.html`` in the admin's layout."""
    return admin.site.each_context(request) | {"staff_layout": "admin/shared_page.html"}
