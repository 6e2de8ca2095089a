"""A vacancy's record page, which staff also see at the address of the poster's page."""

from functools import partial
from typing import Any

from django.http import HttpRequest
from django.urls import reverse
from django.utils.html import format_html
from django.utils.text import capfirst
from django.utils.translation import gettext as _

from core.admin.actions import Action
from core.admin.cells import badge
from core.admin.record_parts import Event, RowList, admin_url
from filing.admin import ReadOnlyAdmin
from filing.audit.history import audit_events
from persian.jalali import format_day, today
from trainings.models.vacancy import CHANGE, Vacancy
from trainings.views.jobs.mine import prolong


class VacancyRecord(ReadOnlyAdmin):
    record_fieldsets = [
        (None, {"fields": ["text", "posted_by", "posted_at", "closed_on", "taken_on", "from_course"]}),
        (None, {"fields": ["last_day", "places", "capability", "city"]}),
    ]
    list_tones = {"closed": "fine"}

    def record_badge(self, request: HttpRequest, obj: Vacancy) -> str:
        if obj.state == Vacancy.State.OPEN and obj.last_day < today():
            return badge(_("expired on %(day)s") % {"day": format_day(obj.last_day)}, "risk")
        return super().record_badge(request, obj)

    def record_summary(self, request: HttpRequest, obj: Vacancy) -> str:
        return format_html("{} · <bdi>{}</bdi>", capfirst(obj.get_kind_display()), obj.firm or obj.institution)

    def record_actions(self, request: HttpRequest, obj: Vacancy) -> list[Action]:
        def link(page: str, label: str, **options: Any) -> Action:
            return action(page, label, url=reverse(f"trainings:job_{page}", args=[obj.number]), **options)

        action = partial(Action, permission=CHANGE)
        is_open = obj.state == Vacancy.State.OPEN
        mistake = admin_url(obj, "mistake")
        is_unused = not obj.applications.originals().exists()
        return [
            link("close", _("Close vacancy") if is_open else _("Correct the figures"), is_primary=is_open),
            link("edit", _("Edit"), is_offered=is_open),
            action("prolong", _("Extend by 30 days"), perform=partial(prolong, request, obj), is_offered=is_open),
            link("reopen", _("Reopen the vacancy"), is_offered=not is_open),
            link("detail", _("View on site"), is_offered=obj.is_offered, permission=()),
            action("mistake", _("Delete: entered by mistake"), url=mistake, is_offered=is_unused, is_destructive=True),
        ]

    def record_lists(self, request: HttpRequest, obj: Vacancy) -> list[RowList]:
        private = _("Only the employer’s representatives can read the applications.")
        text = private if obj.applications.originals().exists() else _("No one has applied yet.")
        return [RowList(_("Applicants"), [], empty=text)]

    def record_history(self, request: HttpRequest, obj: Vacancy) -> list[Event]:
        return audit_events(obj) if request.user.has_perm("filing.view_statechange") else []
