"""A first-time user in the browser."""

import re

from tests.browser.counting import Hand

REFUSALS = ".errornote, .errorlist, .err, .notice.bad, .messagelist :is(.error, .warning)"


class Newcomer(Hand):
    """Uses only what the page shows, and fails at the first refusal. Opening a menu counts too."""

    def __init__(self, page):
        super().__init__(page)
        self.forms = 0
        page.on("request", self.count_form)

    def count_form(self, request):
        self.forms += request.method == "POST" and request.is_navigation_request()

    def read(self, url):
        self.page.goto(url)
        return " ".join(self.page.inner_text("main").split())

    def press(self, words, within="body"):
        self.follow(re.compile(rf"^\W*(\d+ )?{re.escape(words)}( \d+)?\W*$"), within)

    def follow(self, words, within):
        """Like ``press``, by a part of the label."""
        super().press(words, within)
        refusals = self.page.locator(REFUSALS).locator("visible=true").all_inner_texts()
        assert not refusals, f"{words}: {refusals}"

    def menu(self, group, entry):
        summary = self.page.locator("#nav-sidebar details:not([open]) > summary", has_text=group)
        if summary.count():
            self.count += 1
            summary.click()
        self.press(entry, "#nav-sidebar")

    def dashboard(self, words):
        self.press("Dashboard", "#nav-sidebar")
        if not self.page.locator("main").get_by_role("link", name=words).count():
            self.unfold_steps()
        self.press(words, "main")

    def unfold_steps(self):
        """Once a year is running, the first steps are folded."""
        if self.page.locator("#setup:not([open])").count():
            self.tick("#setup > summary")

    def way(self, words):
        self.press("Dashboard", "#nav-sidebar")
        self.follow(words, ".start-ways")

    def later(self, words):
        if not self.page.locator("#start").count():
            self.press("Dashboard", "#nav-sidebar")
        self.unfold_steps()
        self.tick(".later > summary")
        self.press(words, ".later ul")

    def save(self, *, is_last=True):
        self.press("Save" if is_last else "Save and add another", "main")

    def pick(self, name, label):
        """One of Django's autocomplete lists: open it, then choose."""
        self.tick(f".field-{name} #id_{name} + .select2")
        self.tick(f".select2-results__option:text-is('{label}')")
