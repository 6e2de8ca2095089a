"""The parts of the admin menu: groups hold entries, and an entry's pages are its tabs."""

from dataclasses import dataclass

from django.apps import apps
from django.contrib import admin
from django.http import HttpRequest
from django.utils.functional import Promise

from core import modules

Text = str | Promise


@dataclass(frozen=True)
class Page:
    """A page of the menu: the list of ``model``, or a view for whoever has one of ``permissions`` (all staff if none).

    ``hint`` says what an empty list will hold. ``also`` names views that show the same tabs, such as the target of a
    redirect; views below the page's own path need no mention.
    """

    title: Text
    view: str
    permissions: tuple[str, ...] = ()
    model: str = ""
    hint: Text = ""
    also: tuple[str, ...] = ()
    adds: bool = False

    def is_open_to(self, request: HttpRequest) -> bool:
        if not modules.allows("urls", self.view):
            return False
        if self.model:
            owner = admin.site.get_model_admin(apps.get_model(self.model))
            return owner.has_add_permission(request) if self.adds else owner.has_view_or_change_permission(request)
        return not self.permissions or any(map(request.user.has_perm, self.permissions))


class Entry:
    """A link of the sidebar. It leads to the first of its pages that the user may open."""

    def __init__(self, *pages: Page, title: Text = "") -> None:
        self.pages = pages
        self.title = title or pages[0].title


class Group:
    """A heading of the sidebar; ``icon`` is a name of ``core.templatetags.admin_ui.ICONS``."""

    def __init__(self, title: Text, icon: str, *entries: Entry) -> None:
        self.title, self.icon, self.entries = title, icon, entries


def rows(title: Text, model: str, hint: Text = "", also: tuple[str, ...] = ()) -> Page:
    """The change list of ``model``, given as "app_label.modelname"."""
    return Page(title, f"admin:{model.replace('.', '_')}_changelist", model=model, hint=hint, also=also)


def adding(title: Text, model: str) -> Page:
    """The form that adds a row of ``model``."""
    return Page(title, f"admin:{model.replace('.', '_')}_add", model=model, adds=True)


def view(title: Text, name: str, *permissions: str, also: tuple[str, ...] = ()) -> Page:
    """Any other page, by its URL name."""
    return Page(title, name, permissions, also=also)
