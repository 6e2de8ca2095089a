"""Submit the form that a page shows, as a browser would."""

from urllib.parse import urljoin

from lxml import html

from tests.simulation.browser import Browser, words_of

BUTTONS = ".//button[not(@type) or @type='submit'] | .//input[@type='submit']"


def tick_of(response, name):
    """Return what a browser sends if this box of the response is ticked."""
    [value] = html.fromstring(response.text).xpath("//input[@type='checkbox'][@name=$name]/@value", name=name)
    return value


def submit_form(client, url, values=None, *, button=None, twice=False):
    """Open ``url``, fill in the form that has these fields, and return the ``Page`` after all redirects.

    Other fields are sent as the page shows them, and None clears one. ``button`` is the label or name of the button to
    press. ``twice`` is a double click. The test fails if the page does not offer the fields or the button.
    """
    browser = Browser(None, lambda: None)
    browser.client = client
    page, values = browser.open(url), values or {}
    for form, element in zip(page.forms, page.tree.forms, strict=True):
        if not set(values) <= {field.name for field in element.inputs if field.get("disabled") is None}:
            continue
        if button is None:
            return form.submit(values, twice=twice)
        for one in element.xpath(BUTTONS):
            if button in (words_of(one) or one.get("value"), one.get("name")) and one.get("disabled") is None:
                form.action = urljoin(page.url, one.get("formaction", form.action))
                pressed = {one.get("name"): one.get("value", "")} if one.get("name") else {}
                return form.submit(values | pressed, twice=twice)
    raise AssertionError(f"{url} has no form with the fields {sorted(values)} and the button {button!r}.")
