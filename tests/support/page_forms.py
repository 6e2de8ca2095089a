"""What a browser would send from a page: every box of a form as it stands there, hidden ones too, but no button."""

from html.parser import HTMLParser

UNSENT = {"submit", "button", "reset", "image", "file"}


class Forms(HTMLParser):
    """The forms of a page, each as {name: [values]}, in their order."""

    def __init__(self):
        super().__init__()
        self.forms, self.text, self.select = [], None, None

    def add(self, name, value):
        if self.forms and name:
            self.forms[-1].setdefault(name, []).append(value)

    def handle_starttag(self, tag, attrs):
        attrs = dict(attrs)
        name, kind = attrs.get("name"), attrs.get("type", "text")
        if tag == "form":
            self.forms.append({})
        elif tag == "input" and kind not in UNSENT and "disabled" not in attrs:
            if kind not in ("checkbox", "radio") or "checked" in attrs:
                self.add(name, attrs.get("value", "on" if kind == "checkbox" else ""))
        elif tag == "textarea":
            self.text = (name, [])
        elif tag == "select":
            self.select = {"name": name, "is_many": "multiple" in attrs, "first": None, "chosen": []}
        elif tag == "option" and self.select:
            value = attrs.get("value", "")
            self.select["first"] = value if self.select["first"] is None else self.select["first"]
            if "selected" in attrs:
                self.select["chosen"].append(value)

    def handle_data(self, data):
        if self.text:
            self.text[1].append(data)

    def handle_endtag(self, tag):
        if tag == "textarea" and self.text:
            name, parts = self.text
            self.add(name, "".join(parts).removeprefix("\r\n").removeprefix("\n"))
            self.text = None
        elif tag == "select" and self.select:
            chosen, self.select = self.select, None
            first = [] if chosen["is_many"] or chosen["first"] is None else [chosen["first"]]
            for value in chosen["chosen"] or first:
                self.add(chosen["name"], value)


def form_with(response, name):
    """The boxes of the page's form that has one of this name."""
    reader = Forms()
    reader.feed(response.content.decode())
    return next(form for form in reader.forms if name in form)
