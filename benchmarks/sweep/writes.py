"""The main writes: a page's own form, with its required fields filled in, and one of its buttons."""

from fnmatch import fnmatch
from typing import NamedTuple
from urllib.parse import urljoin

from django.test import Client
from lxml import html

from benchmarks.sweep.tasks import Task
from tests.support.form_filling import filled_forms

TEXT = "جلسه با مدیران واحدها برگزار شد"
CONTACT = "someone@example.org"


class Write(NamedTuple):
    """``button`` is “name=value” without its last digits, and the keys of ``values`` are patterns for field names."""

    button: str
    values: dict[str, str]


WRITES = {
    "admin:actionplans_actionplan_add": Write("_save=", {"title": TEXT}),
    "admin:actionplans_actionplan_progress": Write("act=save", {"a*-percent": "100", "a*-narrative": TEXT}),
    "admin:actionplans_progressentry_verdict": Write("_save=", {"verdict": "returned", "reason": TEXT}),
    "admin:actionplans_budget_payment": Write("_save=", {"amount": "5000000"}),
    "admin:council_meeting_add": Write("_save=", {}),
    "admin:council_meeting_board": Write("act=save", {"item-*[0-9]-title": TEXT}),
    "admin:dues_charge_change": Write("act=pay", {}),
    "admin:members_firm_add": Write("_save=", {"name": "شرکت نمونه", "contact_phone": "09161234567"}),
    "admin:members_review": Write("act=send", {}),
    "admin:reach_call_list": Write("", {"note-*0": TEXT}),
    "admin:reach_visit_add": Write("_save=", {}),
    "admin:reports_newsitem_add": Write("_save=", {}),
    "members:desk_profile": Write("", {"about": TEXT}),
    "members:register_start": Write("", {"contact": CONTACT}),
    "trainings:enrol": Write("", {"full_name": "فراگیر نمونه", "contact": CONTACT}),
}


def filled_request(client: Client, task: Task) -> tuple[str, dict[str, list[str]]] | None:
    """The URL and data of the POST. None if the page has no such button."""
    write = WRITES[task.name]
    page = client.get(task.url, follow=True)
    names = html.fromstring(page.content).xpath("//form//@name")
    typed = {name: [value] for pattern, value in write.values.items() for name in names if fnmatch(name, pattern)}
    for form in filled_forms(page):
        for action, button, data in form.submissions():
            if button == write.button and "logout" not in action:
                return urljoin(task.url, action), data | typed
    return None
