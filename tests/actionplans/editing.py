"""Editing a plan through its pages, as a browser does. Keywords name fields, with ``__`` for ``-``; None unticks."""

from django.urls import reverse
from lxml import html

from tests.support.page_forms import form_with

ADD = "/admin/actionplans/actionplan/add/"
EARLIER_ROWS = {  # the form of 0.6.0 had rows, and may still be open in a browser
    "activities-TOTAL_FORMS": "1",
    "activities-0-profile": "linear",
    "budget-TOTAL_FORMS": "1",
    "budget-0-kind": "cash",
}


def url(plan, page="actionplan_change"):
    return reverse(f"admin:actionplans_{page}", args=[plan.pk])


def new_row(index=0, **fields):
    row = {"title": "فعالیت تازه", "weight": "۱۰۰", "start": "۱۴۰۳/۰۱/۰۱", "finish": "۱۴۰۳/۱۲/۳۰"} | fields
    return {f"activities__{index}__{name}": value for name, value in row.items()}


def changed(form, fields):
    """The posted form. Rows beyond the last one are added, as the script does."""
    data = {name: value for name, value in form.items() if "__prefix__" not in name}
    for name, value in fields.items():
        data[name.replace("__", "-")] = value
        kind, *rest = name.split("__")
        if f"{kind}-TOTAL_FORMS" in data:
            index, total = int(rest[0]), f"{kind}-TOTAL_FORMS"
            data[total] = [str(max(int(data[total][0]), index + 1))]
            blank = {
                key.replace("__prefix__", rest[0]): one for key, one in form.items() if key.startswith(f"{kind}-_")
            }
            if f"{kind}-{index}-DELETE" not in data and index >= int(form[total][0]):
                data = blank | data
    return {name: value for name, value in data.items() if value is not None}


def submit(client, page, **fields):
    """Send the form of a page of the editor; returns the response without following it."""
    return client.post(page.wsgi_request.get_full_path(), changed(form_with(page, "seen"), fields))


def edit(client, plan, query="", **fields):
    return submit(client, client.get(url(plan, "edit") + query), **fields)


def answer(client, question, choice):
    """Say of indicator 1 whether it is the “same” or “different”."""
    return submit(client, question, identity__1=choice)


def confirm(client, review, **answers):
    reasons = {"correction_reason": "Typo", "council_reason": "The term ends later"}
    answers = {name: text for name, text in reasons.items() if name in review.context["form"].fields} | answers
    return submit(client, review, step="save", **{f"review__{name}": value for name, value in answers.items()})


def amend(client, plan, identity=None, **fields):
    page = edit(client, plan, **fields)
    response = confirm(client, answer(client, page, identity) if identity else page)
    assert response.status_code == 302, text_of(response, "#errors")
    return response


def elements(response, selector):
    """Those with an id (``#name``) or a class (``.name``)."""
    tree = html.fromstring(response.text)
    return tree.xpath(f"//*[@id='{selector[1:]}']") if selector[0] == "#" else tree.find_class(selector[1:])


def words(element):
    return " ".join(" ".join(element.itertext()).split()).replace("\u2066", "").replace("\u2069", "")


def text_of(response, selector):
    return " ".join(words(element) for element in elements(response, selector))


def rows_in(element):
    return [tuple(words(cell) for cell in row) for row in element.xpath(".//tbody/tr")]


def groups(review):
    """The rows of each group of the review page."""
    return {group.get("id"): rows_in(group) for group in elements(review, ".route")}


def history(client, plan):
    """(title, the rest of the heading, rows) of each event, newest first."""
    [timeline] = elements(client.get(url(plan, "actionplan_history")), ".history")
    return [
        (words(event.find_class("split")[0][0]), " ".join(map(words, event.xpath("div/small|div/p"))), rows_in(event))
        for event in timeline.xpath("ol/li")
    ]
