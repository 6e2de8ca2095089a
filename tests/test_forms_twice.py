"""Every form of every page is filled in and sent twice, with each of its buttons: the repeat adds no row."""

from urllib.parse import urljoin, urlsplit

import pytest
from django.contrib import admin
from django.db import connection
from django.test import Client

from tests.conftest import taken_back
from tests.support.addresses import address
from tests.support.form_filling import filled_forms
from tests.support.walking import LEAVING, name_of
from tests.support.world import make_world
from tests.test_access import ROLES, addresses, read_table

pytestmark = [pytest.mark.long, pytest.mark.release]
# The first of these roles that may open a page sends its forms.
SENDERS = ["anonymous", "firm_a", "council_member", "supervisor", "facilitator", "staff", "administrator"]
SAVES_TOO = ("_continue", "_addanother")  # the admin's variants of Save
BOOKKEEPING = {"accounts_cacherow", "django_session"}


def row_counts():
    tables = [name for name in connection.introspection.table_names() if name not in BOOKKEEPING]
    with connection.cursor() as cursor:
        cursor.execute("SELECT " + ", ".join(f'(SELECT COUNT(*) FROM "{name}")' for name in tables))  # noqa: S608
        return dict(zip(tables, cursor.fetchone(), strict=True))


def pages_by_sender(world):
    table, pages = read_table(), {role: [] for role in SENDERS}
    records = [one.opts for one in admin.site._registry.values() if one.opens_on_record]
    with_edit = {f"admin:{opts.app_label}_{opts.model_name}_change" for opts in records}
    for name, parameters in addresses().items():
        readers = [role for role in SENDERS if name in table and table[name][0][ROLES.index(role)] == "o"]
        if readers and not name.startswith(("api", "opendata")) and not name.endswith(("_history", "_file")):
            pages[readers[0]].append(address(name, parameters, world))
            if name in with_edit:
                pages[readers[0]].append(f"{address(name, parameters, world)}?edit")
    return pages


def submissions(client, pages, seen):
    for page in pages:
        response = client.get(page)
        if response.streaming:
            b"".join(response.streaming_content)  # closes the file
        if not response.get("Content-Type", "").startswith("text/html"):
            continue
        for form in filled_forms(response):
            for action, button, data in form.submissions():
                path = urljoin(page, action)
                key = name_of(urlsplit(path).path), button
                if key not in seen and key[0] not in LEAVING and not button.startswith(SAVES_TOO):
                    seen.add(key)
                    yield key, path, data


def send(path, data, cookies):
    """With the cookies from before the first click, as a browser does on a double click. Returns a server error."""
    client = Client(enforce_csrf_checks=True, raise_request_exception=False, HTTP_COOKIE=cookies)
    response = client.post(path, data)
    if response.streaming:
        b"".join(response.streaming_content)
    return repr(response.exc_info[1]) if response.status_code == 500 else ""


def test_no_form_adds_a_row_when_it_is_sent_again(cast):
    world, seen, added, added_twice, failed = make_world(cast), set(), [], {}, {}
    for role, pages in pages_by_sender(world).items():
        client = Client(enforce_csrf_checks=True)
        if cast[role]:
            client.force_login(cast[role])
        for key, path, data in submissions(client, pages, seen):
            cookies = client.cookies.output(attrs=[], header="", sep=";")
            with taken_back():
                before = row_counts()
                if error := send(path, data, cookies):
                    failed[key] = error
                once = row_counts()
                if once == before:
                    continue
                added.append(key)
                if error := send(path, data, cookies):
                    failed[key] = error
                if grown := [table for table, count in row_counts().items() if count != once[table]]:
                    added_twice[key] = grown

    assert (added_twice, failed) == ({}, {})
    assert len(added) > 50, "Too few forms were accepted for the test to mean anything."
