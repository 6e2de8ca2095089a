"""The POST forms of a page, filled in with plausible values as a person in a hurry would."""

from dataclasses import dataclass, field
from html.parser import HTMLParser

from persian.jalali import format_day, today

BY_TYPE = {"email": "someone@example.org", "url": "https://example.org", "tel": "09161234567", "time": "10:00"}
BY_NAME = {"contact": "someone@example.org", "mobile": "09161234567"}
WORDS = "متنی که برای آزمایش این فرم نوشته شده است"


@dataclass
class FilledForm:
    action: str
    values: list = field(default_factory=list)
    buttons: list = field(default_factory=list)  # (formaction, name, value)

    def submissions(self):
        """(action, button, data) for each button."""
        for action, name, value in self.buttons or [("", None, None)]:
            data = {}
            for key, text in [*self.values, *([(name, value)] if name else [])]:
                data.setdefault(key, []).append(text)
            yield action or self.action, f"{name}={value}".rstrip("0123456789") if name else "", data


def plausible(attrs):
    name = attrs.get("name", "").split("-")[-1]
    if "data-ajax--url" in attrs:
        return "1"  # an autocomplete offers nothing before somebody types
    if "data-day-picker" in attrs:
        return format_day(today())
    if attrs.get("type") == "number" or attrs.get("inputmode") in {"numeric", "decimal", "text"}:
        return "7"
    return BY_TYPE.get(attrs.get("type")) or BY_NAME.get(name) or WORDS[: int(attrs.get("maxlength") or 100)]


class Filler(HTMLParser):
    def __init__(self, *, as_prefilled):
        super().__init__()
        self.as_prefilled = as_prefilled
        self.forms, self.form, self.open, self.content = [], None, None, []

    def must_fill(self, attrs):
        is_marked = "required" in attrs or attrs.get("aria-required") == "true"
        return not self.as_prefilled and (is_marked or attrs.get("name") in {"why", "reason"})

    def handle_starttag(self, tag, attrs):
        attrs = dict(attrs)
        if tag == "form" and attrs.get("method", "").lower() == "post":
            self.form = FilledForm(attrs.get("action") or "")
            self.forms.append(self.form)
        elif self.form is None or "disabled" in attrs:
            return
        elif attrs.get("type", "submit" if tag == "button" else "") == "submit":
            self.form.buttons.append((attrs.get("formaction"), attrs.get("name"), attrs.get("value", "")))
        elif tag == "input" and attrs.get("name"):
            self.fill_input(attrs)
        elif tag in {"textarea", "select"}:
            self.open, self.content = attrs, []
        elif tag == "option" and self.open:
            self.content.append((attrs.get("value", ""), "selected" in attrs))

    def fill_input(self, attrs):
        name, kind = attrs["name"], attrs.get("type")
        if kind in {"checkbox", "radio"}:
            is_first = name not in dict(self.form.values)
            if "checked" in attrs or (
                is_first and ((kind == "radio" and not self.as_prefilled) or self.must_fill(attrs))
            ):
                self.form.values.append((name, attrs.get("value", "on")))
        elif kind not in {"file", "button", "reset"}:
            self.form.values.append((name, attrs.get("value") or (plausible(attrs) if self.must_fill(attrs) else "")))

    def handle_data(self, data):
        if self.open and "rows" in self.open:
            self.content.append((data.strip(), True))

    def handle_endtag(self, tag):
        if tag == "form":
            self.form = None
        elif tag in {"textarea", "select"} and self.open:
            chosen = [value for value, is_chosen in self.content if is_chosen and value]
            if not chosen and self.as_prefilled and "multiple" not in self.open:
                chosen = [value for value, _is_chosen in self.content][:1]
            if not chosen and self.must_fill(self.open):
                chosen = [value for value, _is_chosen in self.content if value][:1]
                if not chosen and (tag == "textarea" or "data-ajax--url" in self.open):
                    chosen = [plausible(self.open)]
            self.form.values += [(self.open.get("name"), value) for value in chosen]
            self.open = None


def filled_forms(response, *, as_prefilled=False):
    filler = Filler(as_prefilled=as_prefilled)
    filler.feed(response.text)
    return filler.forms
