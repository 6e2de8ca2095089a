"""A row's admin page, which is either its record or its form. ``admin/change_form.html`` renders both."""

from dataclasses import replace
from typing import Any

from django.contrib import admin
from django.contrib.admin.options import IS_POPUP_VAR
from django.contrib.admin.templatetags.admin_urls import add_preserved_filters
from django.contrib.admin.utils import flatten, unquote
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.template.response import TemplateResponse
from django.urls import reverse
from django.utils.http import url_has_allowed_host_and_scheme
from django.utils.text import capfirst
from django.utils.translation import gettext as _

from core import modules
from core.admin.actions import Action, Actions
from core.admin.cells import badge
from core.admin.record_parts import Event, Fact, RowList, admin_url, facts_of, inline_list

RECENT_EVENTS = 10
NOT_FACTS = {"id", "is_sample", "key", "password", "row_version", "slug", "state"}


def return_url(request: HttpRequest) -> str:
    """The page of this site that linked to a form with ``?next=``, to which saving or cancelling returns."""
    url = request.GET.get("next", "")
    return url if url.startswith("/") and url_has_allowed_host_and_scheme(url, allowed_hosts=None) else ""


class RecordAdmin(admin.ModelAdmin):
    """Users who may not change a row see its record. The ``record_…`` methods say what is on it."""

    opens_on_record = False  # editors see the record too, and the form is at ``?edit``
    record_fieldsets: Any = None  # by default the form's
    add_another = False  # the form offers “Save and add another”
    help_page = ""  # the page of the manual that Help opens
    public_hint: Any = ""  # above the form: which of its texts will be public
    is_single = False  # the table has one row at most, so its list opens that row
    list_tones: Any = {}  # values of ``state``, with their tone for ``cells.badge()``

    def get_record_fieldsets(self, request: HttpRequest, obj: Any) -> Any:
        return self.record_fieldsets or self.get_fieldsets(request, obj)

    def record_title(self, request: HttpRequest, obj: Any) -> object:
        return str(obj)

    def record_badge(self, request: HttpRequest, obj: Any) -> str:
        if not hasattr(obj, "get_state_display"):
            return ""
        tone = self.list_tones.get(obj.state, "run")
        return badge(obj.get_state_display(), "done" if tone == "fine" else tone)

    def record_summary(self, request: HttpRequest, obj: Any) -> object:
        """One line of context below the title."""
        return capfirst(self.opts.verbose_name)

    def record_notes(self, request: HttpRequest, obj: Any) -> list[Any]:
        """Texts above the record and the form. ``obj`` is None when adding."""
        return []

    def record_actions(self, request: HttpRequest, obj: Any) -> list[Action]:
        return []

    def record_lists(self, request: HttpRequest, obj: Any) -> list[RowList]:
        return [inline_list(inline, request, obj) for inline in self.get_inline_instances(request, obj)]

    def record_history(self, request: HttpRequest, obj: Any) -> list[Event]:
        """The latest entries of the History page."""
        from django.contrib.admin.models import LogEntry  # noqa: PLC0415  (this module loads before the models)

        entries = LogEntry.objects.filter(
            content_type__app_label=self.opts.app_label, content_type__model=self.opts.model_name, object_id=obj.pk
        )
        return [
            Event(entry.get_change_message(), entry.action_time, entry.user)
            for entry in entries.select_related("user").order_by("-action_time", "-pk")[:RECENT_EVENTS]
        ]

    def can_be_deleted(self, request: HttpRequest, row: Any) -> bool:
        return bool(self.has_delete_permission(request, row))

    def change_view(self, request: HttpRequest, object_id: str, form_url: str = "", extra_context: Any = None) -> Any:
        if "act" in request.POST:
            return self.act_view(request, object_id)
        return super().change_view(request, object_id, form_url, extra_context)

    def act_view(self, request: HttpRequest, object_id: str) -> HttpResponse:
        """Run the posted action. A refusal is shown on the record."""
        obj = self.get_object(request, unquote(object_id))
        if not self.has_view_or_change_permission(request, obj):
            raise PermissionDenied
        if obj is None:
            raise Http404
        actions = self.record_actions(request, obj)
        if not any(action.perform for action in actions):
            return self.changeform_view(request, object_id)  # “act” belongs to a form
        posted = Actions(request, actions)
        if response := posted.dispatch(self.with_list_filters(request, admin_url(obj))):
            return response
        obj = self.get_object(request, unquote(object_id)) or obj  # the refusal may be due to another user's change
        context = self.admin_site.each_context(request) | self.record_context(request, obj)
        context["page_actions"].posted = posted.posted
        context["page_actions"].status = posted.status
        template = self.change_form_template or "admin/change_form.html"
        return TemplateResponse(request, template, context, status=posted.status)

    def render_change_form(self, request: HttpRequest, context: Any, *args: Any, **kwargs: Any) -> Any:
        obj = kwargs.get("obj")
        asks_for_form = request.method == "POST" or "edit" in request.GET or IS_POPUP_VAR in request.GET
        is_record = obj is not None and (
            (self.opens_on_record and not asks_for_form) or not self.has_change_permission(request, obj)
        )
        page = self.record_context(request, obj) if is_record else self.form_context(request, obj)
        context = context | {"form": context["adminform"].form} | page
        return super().render_change_form(request, context, *args, **kwargs)

    def response_post_save_add(self, request: HttpRequest, obj: Any) -> Any:
        back = return_url(request)
        return redirect(back) if back else super().response_post_save_add(request, obj)

    def response_post_save_change(self, request: HttpRequest, obj: Any) -> Any:
        if back := return_url(request):
            return redirect(back)
        if self.opens_on_record:
            return redirect(self.with_list_filters(request, admin_url(obj)))
        return super().response_post_save_change(request, obj)

    def record_context(self, request: HttpRequest, obj: Any) -> dict[str, Any]:
        edit_url = self.with_list_filters(request, admin_url(obj))
        edit_url += "&edit" if "?" in edit_url else "?edit"
        may_edit = self.has_change_permission(request, obj)
        edit = Action("edit", _("Edit"), url=edit_url, is_offered=may_edit, is_primary=True)
        return self.row_context(request, obj, [*self.record_actions(request, obj), edit]) | {
            "is_record": True,
            "help_page": self.help_page,
            "title": capfirst(self.opts.verbose_name),
            "state_badge": self.record_badge(request, obj),
            "fact_groups": self.fact_groups(request, obj),
            "row_lists": [one for one in self.record_lists(request, obj) if one.rows or one.link or one.empty],
            "events": self.record_history(request, obj),
        }

    def form_context(self, request: HttpRequest, obj: Any) -> dict[str, Any]:
        has_list = not self.is_single and self.has_view_or_change_permission(request)
        back = reverse(f"admin:{self.opts.app_label}_{self.opts.model_name}_changelist" if has_list else "admin:index")
        context = {
            "back": return_url(request)
            or self.with_list_filters(request, admin_url(obj) if obj and self.opens_on_record else back),
            "help_page": self.help_page,
            "public_hint": self.public_hint,
            "add_another": self.add_another and self.has_add_permission(request),
        }
        if obj is None:
            return context | {"notes": self.record_notes(request, None)}
        actions = [] if self.opens_on_record else self.record_actions(request, obj)
        return context | self.row_context(request, obj, [replace(one, is_primary=False) for one in actions])

    def row_context(self, request: HttpRequest, obj: Any, actions: list[Action]) -> dict[str, Any]:
        """What the record and the form of a stored row share."""
        site_url = self.get_view_on_site_url(obj) or ""
        can_delete = self.can_be_deleted(request, obj)
        delete_url = self.with_list_filters(request, admin_url(obj, "delete"))
        standard = [
            Action("site", _("View on site"), url=site_url, is_offered=bool(site_url)),
            Action("history", _("History"), url=self.with_list_filters(request, admin_url(obj, "history"))),
            Action("delete", _("Delete"), url=delete_url, is_offered=can_delete, is_destructive=True),
        ]
        return {
            "opts": self.opts,
            "original": obj,
            "subtitle": self.record_title(request, obj),
            "summary": self.record_summary(request, obj),
            "notes": self.record_notes(request, obj),
            "page_actions": Actions(request, [] if IS_POPUP_VAR in request.GET else [*actions, *standard]),
            "is_in_use": not can_delete and self.has_delete_permission(request, obj),
        }

    def fact_groups(self, request: HttpRequest, obj: Any) -> list[tuple[object, list[Fact]]]:
        groups = []
        for title, options in self.get_record_fieldsets(request, obj):
            names = [
                one for one in flatten(options["fields"]) if one not in NOT_FACTS and modules.allows("fields", one)
            ]
            if facts := facts_of(self, request, obj, names):
                groups.append((title, facts))
        return groups

    def with_list_filters(self, request: HttpRequest, url: str) -> str:
        """Carry along the filters of the list that the user came from."""
        context: dict[str, Any] = {"preserved_filters": self.get_preserved_filters(request), "opts": self.opts}
        return str(add_preserved_filters(context, url))
