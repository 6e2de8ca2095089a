"""The office switches a module off in the middle of whatever is under way, and on again."""

from django.apps import apps
from django.urls import resolve

from core import modules
from tests.simulation.machine import action
from tests.simulation.people.base import url

OWN_TABLES = {
    "market": ("market.Need", "market.NeedAnswer", "market.NeedQuestion"),
    "jobs": ("trainings.Vacancy", "trainings.Application"),
    "surveys": ("members.ReturnRound", "members.FirmReturn"),
}


def rows_of(key):
    return {label: list(apps.get_model(label).objects.order_by("pk").values()) for label in OWN_TABLES[key]}


def belongs_to(module, path):
    return path.startswith("/en/") and module in modules.owners("urls", resolve(path.partition("?")[0]).view_name)


class ModuleActions:
    @action(weight=2)
    def switch_a_module_off_for_a_while(self):
        """No start page offers it, its published pages stay, nothing can be sent to it, and its rows are untouched."""
        module = modules.registered()[self.pick(sorted(OWN_TABLES))]
        person = self.pick(self.pick_firm().staff)
        starts = [(self.as_person(person), url("accounts:home")), (self.as_visitor(), url("reports:home"))]
        offered = [(browser, link) for browser, start in starts for link in browser.open(start).links]
        offered = [(browser, link) for browser, link in offered if belongs_to(module, link)]
        before = rows_of(module.key)
        self.note(module.key)

        self.switch(module.key, None)
        for browser, start in starts:
            assert [link for link in browser.open(start).links if belongs_to(module, link)] == []
        for browser, link in offered:
            is_published = modules.matches(resolve(link.partition("?")[0]).view_name, module.published)
            assert ("Archived page." if is_published else "is not available") in browser.open(link).source, link
            assert browser.post(link).status == 409, link
        self.switch(module.key, "on")

        assert rows_of(module.key) == before
        for browser, link in offered:
            assert "Archived page." not in browser.open(link).source, link

    def switch(self, key, value):
        page = self.as_person(self.administrator).open(url("admin:modules")).find_form(key).submit({key: value})
        if 'id="unfinished"' in page.source:
            page.find_form("confirmed").submit({"confirmed": "on"})
        assert modules.is_on(key) == bool(value)
