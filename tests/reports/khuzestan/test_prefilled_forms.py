"""Each role submits its forms on the sample as they are prefilled. A refusal must be one that the user can act on."""

import re
from collections import deque
from html import unescape
from urllib.parse import urljoin, urlsplit

import pytest
from django.contrib.messages import get_messages
from django.test import Client

from accounts.models import User
from tests.conftest import taken_back
from tests.support.form_filling import filled_forms
from tests.support.walking import LEAVING, links_of, name_of

pytestmark = [
    pytest.mark.django_db,
    pytest.mark.usefixtures("whole_sample"),
    pytest.mark.long,
    pytest.mark.sqlite,
    pytest.mark.release,
]
ROLES = ["facilitator", "supervisor", "council", "staff", "admin", "firm", "buyer"]
WITHOUT_FORMS = re.compile(r"^(api|opendata|reports|editions|search)|_(history|file|pdf|docx|xlsx|csv|word)$|help")
SAVES_TOO = ("_continue", "_addanother")
# The user typed nothing, so Django's complaints about a value can only be about one that the portal supplied.
ABOUT_OUR_OWN_VALUE = re.compile(
    r"(Ensure (that there are|this value)|This field cannot be|Constraint “|Select a valid choice|Enter a valid"
    r"|ManagementForm|Hidden field|is not a valid|Someone else saved this while you were editing\. Your)[^<]*"
)


def pages_of(client, opened):
    """One page for each URL name that no earlier role has opened, found by links."""
    waiting = deque([("/admin/", ""), ("/accounts/", ""), ("/admin/actionplans/actionplan/planning/?open", "")])
    while waiting:
        path, name = waiting.popleft()
        if name and (name in opened or WITHOUT_FORMS.search(name)):
            continue
        response = client.get(f"/en{path}")
        content = b"".join(response.streaming_content) if response.streaming else response.content
        opened.add(name)
        if response.status_code == 302:
            response["Location"] = response["Location"].removeprefix("/en")
        waiting += links_of(response, content.replace(b'="/en/', b'="/'), path)
        if response.status_code == 200 and response["Content-Type"].startswith("text/html"):
            yield f"/en{path}", response


def problems_of(response, page):
    if response.status_code in {403, 404, 405, 500}:
        return [response.status_code, response.exc_info]
    if response.streaming:
        b"".join(response.streaming_content)
        return []
    text = response.content.decode(errors="ignore") + "<".join(map(str, get_messages(response.wsgi_request)))
    return [found[0] for found in ABOUT_OUR_OWN_VALUE.finditer(unescape(text)) if found[1] not in page.text]


def url_name(path):
    return name_of(urlsplit(path).path.removeprefix("/en"))


def submit_forms(client, path, page, sent, *, is_next_step=False):
    """Press each button, and go on where it leads to another page. ``sent`` collects the problems by button."""
    forms = [form for form in filled_forms(page, as_prefilled=True) if form.buttons]
    for action, button, data in (one for form in forms for one in form.submissions()):
        target = urljoin(path, action)
        key = url_name(target), button, is_next_step
        if key in sent or key[0] in LEAVING or button.startswith(SAVES_TOO):
            continue
        sender = Client(raise_request_exception=False)
        sender.cookies.load({name: cookie.value for name, cookie in client.cookies.items()})
        with taken_back():
            response = sender.post(target, data)
            sent[key] = problems_of(response, page)
            following = urljoin(target, response.get("Location", path))
            name = url_name(following)
            if name and name != url_name(path) and not name.endswith("_changelist") and not WITHOUT_FORMS.search(name):
                submit_forms(sender, following, sender.get(following), sent, is_next_step=True)


def test_no_form_refuses_the_values_that_the_portal_put_in():
    opened, sent = set(), {}
    for role in ROLES:
        client = Client(raise_request_exception=False)
        client.force_login(User.objects.get(email=f"{role}@sample.example"))
        for path, page in pages_of(client, opened):
            submit_forms(client, path, page, sent)

    assert {key: problems for key, problems in sent.items() if problems} == {}
    assert ("admin:actionplans_year", "act=propose", True) in sent, "Opening a year must lead on to copied plans."
    assert len(sent) > 100
