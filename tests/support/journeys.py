"""People who use the admin by its pages alone, for tests of a whole journey."""

import fnmatch
import re
from urllib.parse import urljoin

from django.contrib.auth.models import Group
from django.urls import reverse

from accounts.models import User
from post.models import Message
from tests.simulation.browser import Browser, Form, words_of


class Person(Browser):
    """The database is read only for the ids in addresses and lists; everything is written by a page."""

    def __init__(self, user=None):
        super().__init__(user, before_request=lambda: None)

    def admin(self, name, *args, **query):
        return self.open(reverse(f"admin:{name}", args=args), query)

    def add(self, model, **values):
        return press(self.admin(f"{model}_add"), "Save", values)

    def change(self, model, row, **values):
        return press(self.admin(f"{model}_change", row.pk), "Save", values)

    def invite(self, name, role):
        email = f"{name}@example.org"
        self.add("accounts_user", full_name=name, email=email, groups=Group.objects.get(name=role).pk)
        link = re.search(r"https?://[^/\s]+(/\S*invitation/\S+)", Message.objects.filter(to=email).latest("pk").body)[1]
        Person().open(link).forms[-1].submit().accepted()
        return Person(User.objects.get(email=email))


def press(page, label, values=None, *, may_warn=False):
    """Fill in a form and press its button; a refusal fails the test. Labels and field names may have wildcards."""
    found = page.tree.xpath("//button[not(@disabled or @type='button')] | //input[@type='submit']")
    buttons = {words_of(one) or one.get("value", ""): one for one in reversed(found)}
    assert fnmatch.filter(buttons, label), f"{page.url} has no “{label}”, only {list(buttons)}"
    button = buttons[fnmatch.filter(buttons, label)[0]]
    form = Form(
        page, button.xpath("//form[@id=$id]" if button.get("form") else "ancestor::form", id=button.get("form", ""))[0]
    )
    typed = {button.get("name"): button.get("value", "")} if button.get("name") else {}
    for pattern, value in (values or {}).items():
        assert fnmatch.filter(form.names, pattern), f"{page.url} has no {pattern}, only {sorted(form.names)}"
        typed |= dict.fromkeys(fnmatch.filter(form.names, pattern), value)
    return form.submit(typed).accepted(may_warn=may_warn)


class Clerk:
    """Starts at the dashboard, and moves only by the links and buttons of the page that is open."""

    def __init__(self, user):
        self.page = Person(user).admin("index")

    @property
    def text(self):
        return self.page.text

    def follow(self, *labels):
        """Links, one after the other. The page's own come before the sidebar's; labels may have wildcards."""
        for label in labels:
            found = self.page.tree.xpath("//main//a[@href]") + self.page.tree.xpath("//a[@href]")
            href = next((link.get("href") for link in found if fnmatch.fnmatch(words_of(link), label)), None)
            assert href, f"{self.page.url} has no link “{label}”, only {[words_of(link) for link in found]}"
            self.page = self.page.browser.open(urljoin(self.page.url, href))

    def press(self, label, values=None, *, may_warn=False):
        self.page = press(self.page, label, values, may_warn=may_warn)
