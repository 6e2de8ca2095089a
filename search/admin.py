"""Admin for the search keywords of pages."""

from django.contrib import admin

from council.admin.base import CouncilAdmin
from search.models import PortalPage


@admin.register(PortalPage)
class PortalPageAdmin(CouncilAdmin):
    """The pages are built in; staff edit only their keywords."""

    list_display = ["title", "words"]
    search_fields = ["title", "title_en", "words"]
    fields = ["title", "title_en", "words"]
    readonly_fields = ["title", "title_en"]
    never = ("add", "delete")
