"""No link or button of the admin leads to a refusal. The crawl of ``test_access.py`` reports its pages here."""

import re
from dataclasses import dataclass, field
from html.parser import HTMLParser

from tests.support.walking import place_of

REFUSALS = {"x": "is forbidden", "c": "says that its subject is closed"}
SAVES = {"_continue", "_addanother"}  # they do what "_save" does


@dataclass
class Form:
    """``asks``: it has a field to fill in, so an error about what is missing is an answer and no dead end."""

    action: str
    hidden: dict = field(default_factory=dict)
    buttons: list = field(default_factory=list)
    asks: bool = False


class Forms(HTMLParser):
    """The forms that a page posts, with the buttons that can be pressed."""

    def __init__(self, text):
        super().__init__()
        self.found, self._open = [], None
        self.feed(text.partition("<main")[2].partition(">")[2])

    def handle_starttag(self, tag, attrs):
        given = dict(attrs)
        kind = given.get("type", "submit" if tag == "button" else "text")
        if tag == "form" and given.get("method") == "post":
            self._open = Form(given.get("action", ""))
            self.found.append(self._open)
        elif self._open is None or tag not in {"input", "button", "select", "textarea"} or "disabled" in given:
            return
        elif kind == "hidden":
            self._open.hidden[given["name"]] = given.get("value") or ""
        elif kind == "submit" and "form" not in given and given.get("name") not in SAVES:
            self._open.buttons.append(given)
        elif tag != "button":
            self._open.asks = True

    def handle_endtag(self, tag):
        if tag == "form":
            self._open = None


class DeadEnds:
    """Collects the links and buttons of one role's admin pages, then tries one of each kind."""

    def __init__(self, crawl):
        self.crawl, self._links, self._buttons = crawl, {}, {}

    def note(self, name, answer):
        if not name.startswith("admin:") or answer.letter != "o":
            return
        for path, linked in answer.links:
            self._links.setdefault(path, (linked, answer.path))
        for form in Forms(answer.text).found if "<form" in answer.text.partition("<main")[2] else []:
            for button in form.buttons:
                path, target = place_of(button.get("formaction", form.action), answer.path)
                pressed = {button["name"]: button.get("value", "")} if button.get("name") else {}
                kind = name, target, re.sub(r"\d+", "", str(pressed))
                self._buttons.setdefault(kind, (answer.path, path, form.hidden | pressed, form.asks, pressed))

    def found(self):
        """A sentence for each dead end."""
        with self.crawl.drawing.unread(is_unread=True):
            return [f"{self.crawl.role} at {fault}" for fault in (*self._of_links(), *self._of_buttons())]

    def _of_links(self):
        """Links that the crawl has not opened are tried where it was refused the same page of another row."""
        tried = set()
        for path, (name, page) in self._links.items():
            answer = self.crawl.asked.get(path)
            if answer is None and self.crawl.letters.get(name, "o")[0] != "o" and (name, page) not in tried:
                tried.add((name, page))
                answer = self.crawl.visitor.ask("get", path)
            if answer and (fault := REFUSALS.get(answer.letter) or answer.refusal):
                yield f"{page}: the link to {path} is refused: {fault}"

    def _of_buttons(self):
        for page, path, data, asks, pressed in self._buttons.values():
            answer = self.crawl.visitor.ask("post", path, data)
            if fault := answer.fault or REFUSALS.get(answer.letter) or ("" if asks else answer.refusal):
                yield f"{page}: the button {pressed or ''} to {path} is refused: {fault}"
