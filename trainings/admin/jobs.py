"""Read-only admin for vacancies. They are managed on their own pages."""

from typing import Any

from django.contrib import admin
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import path
from django.utils.html import format_html
from django.utils.safestring import SafeString
from django.utils.translation import gettext_lazy as _

from core.admin.admin import column, isolated
from core.admin.tabs import ChoiceTabs
from persian.digits import localised
from persian.jalali import format_day
from trainings.admin.corrections import vacancy_mistake
from trainings.admin.people import SeenAdmin
from trainings.admin.vacancy_record import VacancyRecord
from trainings.models import Vacancy
from trainings.models.vacancy import CHANGE


@admin.register(Vacancy)
class VacancyAdmin(SeenAdmin, VacancyRecord):  # type: ignore[misc]  # its bases are older than the check
    """Shows no applicants: only the poster may see them."""

    list_display = ["shown_number", "shown_title", "kind", "shown_poster", "state", "shown_day", "is_sample"]
    list_name = "shown_title"
    list_details = ["shown_poster"]
    list_display_links = ["shown_number", "shown_title"]
    list_filter = [("state", ChoiceTabs), "kind"]
    list_select_related = ["firm", "institution"]
    open_states = [Vacancy.State.OPEN]
    search_fields = ["title", "title_en", "firm__name", "institution__name"]
    exclude = ["row_version", "told_up_to", "told_at", "asked_at", "revised_at", "is_paused"]
    own_pages = [path("<int:pk>/mistake/", vacancy_mistake, name="trainings_vacancy_mistake")]

    def change_view(self, request: HttpRequest, object_id: str, *args: Any, **kwargs: Any) -> HttpResponse:
        """Leads to the page where it is changed and closed. A role that may only read keeps the record."""
        is_redirected = request.method != "POST" and request.user.has_perm(CHANGE)
        if is_redirected and (vacancy := self.get_object(request, object_id)):
            return redirect("trainings:job_desk", vacancy.number)
        return super().change_view(request, object_id, *args, **kwargs)

    shown_number = column(_("number"), "number", localised)

    shown_title = column(_("job or internship"), "", isolated, order=None)

    @admin.display(description=_("Offered by"))
    def shown_poster(self, vacancy: Vacancy) -> SafeString:
        return format_html("<bdi>{}</bdi>", vacancy.firm or vacancy.institution)

    shown_day = column(_("application deadline"), "last_day", format_day)
