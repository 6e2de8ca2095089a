"""Admin pages whose job another screen has taken over. Their URLs lead there."""

from typing import Any
from urllib.parse import urlencode

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.views.decorators.http import require_safe

from core.admin.admin import ListedAdmin
from core.admin.pages import View


def lead_to_screen(request: HttpRequest, name: str, **query: str) -> HttpResponse:
    """Redirect to the view of this name, with the queue that ``?waits=`` asks for."""
    if waits := request.GET.get("waits"):
        query["waits"] = waits
    return redirect(f"{reverse(name)}?{urlencode(query)}" if query else name)


def replaced_by(name: str) -> View:
    """The view for the URL of a page that no longer exists, but that sent to-do messages link to."""
    return require_safe(lambda request: lead_to_screen(request, name))


class ReplacedListAdmin(ListedAdmin):
    """Records keep their own pages, but the view ``list_screen`` lists them. Saving or deleting one returns there."""

    list_screen = ""
    list_screen_query: dict[str, str] = {}

    def changelist_view(self, request: HttpRequest, extra_context: Any = None) -> HttpResponse:
        if not self.has_view_or_change_permission(request):
            raise PermissionDenied
        return lead_to_screen(request, self.list_screen, **self.list_screen_query)
