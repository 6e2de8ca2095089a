"""Admin forms whose task has a screen of its own. Their URLs lead there."""

from typing import Any

from django.contrib.admin.options import IS_POPUP_VAR
from django.contrib.admin.utils import unquote
from django.contrib.auth import get_permission_codename
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _

from accounts.views.guards.closed_forms import closed_form
from filing.versions import VersionedAdmin
from persian.digits import sent_number


def lead_to(request: HttpRequest, url: str) -> HttpResponse:
    """Redirect. A submitted form is refused with its text, because a redirect would look like a save."""
    if request.method == "POST":
        return closed_form(request, _("This form is out of date. Open it again and re-enter your changes."), back=url)
    return redirect(url)


def asked_row(request: HttpRequest, name: str, rows: Any) -> Any:
    """The row whose key is in this query parameter, or None."""
    return rows.filter(pk=sent_number(request.GET.get(name, "")[:18])).first()


class ReplacedFormAdmin(VersionedAdmin):
    """A list with read-only records. Users who may add or change rows are led to the screen for that."""

    def adding_url(self, request: HttpRequest) -> str:
        raise NotImplementedError

    def editing_url(self, request: HttpRequest, row: Any) -> str:
        """Empty to show the read-only record."""
        return ""

    def has_add_permission(self, request: HttpRequest) -> bool:
        return False

    def has_change_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        return obj is None and super().has_change_permission(request)

    def changeform_view(self, request: HttpRequest, object_id: str | None = None, *args: Any, **kwargs: Any) -> Any:
        verb = "add" if object_id is None else "change"
        permission = f"{self.opts.app_label}.{get_permission_codename(verb, self.opts)}"
        if verb not in self.never and request.user.has_perm(permission):
            if object_id is None:
                return lead_to(request, self.adding_url(request))
            row = self.get_object(request, unquote(object_id))
            url = self.editing_url(request, row) if row and IS_POPUP_VAR not in request.GET else ""
            if url or request.method == "POST":
                return lead_to(request, url or request.path)
        return super().changeform_view(request, object_id, *args, **kwargs)
