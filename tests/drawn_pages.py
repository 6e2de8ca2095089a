"""Every page as text in a folder, and the difference of two such folders: did a change of templates change a page?

    python -m tests.drawn_pages draw BEFORE [--only members trainings] [--every-role]
    python -m tests.drawn_pages compare BEFORE AFTER

Rows, clock and luck are the same each time. Each address is opened by one role that may (or by every role) and sent an
empty form; then each form on it is sent with nothing filled in. Kept are headings, text, links, and of each field its
name, type, value, label and description; order, white space and classes are not.
"""

import argparse
import difflib
import re
import sys
from collections import Counter, defaultdict
from pathlib import Path
from urllib.parse import urljoin

import lxml.html
import pytest

ASIDE = {"script", "style", "svg", "noscript", "select", "textarea", "template"}
INLINE = {"a", "abbr", "b", "bdi", "code", "em", "i", "mark", "small", "span", "strong", "sub", "sup", "time", "u"}
FIELDS = "//input|//select|//textarea|//button"
SECRET = {"csrfmiddlewaretoken"}


def words(text):
    return " ".join((text or "").split())


def lines_of(element):
    """What is read in a page, a line for each block."""
    lines, line = [], []

    def end():
        if text := words("".join(line)):
            lines.append(text)
        line.clear()

    def walk(one):
        if not isinstance(one.tag, str) or one.tag in ASIDE:
            return
        is_block = one.tag not in INLINE
        if is_block:
            end()
        line.append(one.text or "")
        for child in one:
            walk(child)
            line.append(child.tail or "")
        if is_block:
            end()

    walk(element)
    end()
    return lines


class Page:
    """The parts of one page that are compared."""

    def __init__(self, html):
        self.tree = lxml.html.document_fromstring(html)
        self.by_id = {one.get("id"): one for one in self.tree.iter() if isinstance(one.tag, str) and one.get("id")}
        self.labels = {one.get("for"): one for one in self.tree.iter("label") if one.get("for")}

    def said(self, element):
        return " ".join(lines_of(element))

    def parts(self):
        headings = [f"heading  {one.tag} {self.said(one)}" for one in self.tree.xpath("//h1|//h2|//h3|//h4|//legend")]
        links = [f"link  {self.said(one)} → {one.get('href')}" for one in self.tree.xpath("//a[@href]")]
        text = [f"text  {line}" for line in lines_of(self.tree.find("body"))]
        return [*headings, *text, *links, *(self.field(one) for one in self.tree.xpath(FIELDS))]

    def field(self, one):
        kind = one.get("type") or ("submit" if one.tag == "button" else one.tag)
        facts = {
            "value": self.value(one),
            "label": self.label(one),
            "described": " ".join(
                self.said(self.by_id[key]) if key in self.by_id else f"({key} is missing)"
                for key in (one.get("aria-describedby") or "").split()
            ),
        }
        said = [f"{name}={value}" for name, value in facts.items() if value]
        said += [name for name in ("required", "checked", "disabled", "readonly") if name in one.attrib]
        if one.get("aria-required") == "true":
            said.append("required")
        if one.get("aria-invalid") == "true":
            said.append("invalid")
        return f"field  {one.get('name')} {kind} {' | '.join(dict.fromkeys(said))}"

    def value(self, one):
        if one.get("name") in SECRET:
            return ""
        if one.tag == "select":
            options = [
                f"{'*' if 'selected' in option.attrib else ''}{option.get('value')}:{words(option.text_content())}"
                for option in one.iter("option")
            ]
            return "; ".join(options)
        return words(one.text_content() if one.tag in {"textarea", "button"} else one.get("value"))

    def label(self, one):
        if one.get("aria-label"):
            return one.get("aria-label")
        named = (one.get("aria-labelledby") or "").split()
        if named:
            return " ".join(self.said(self.by_id[key]) for key in named if key in self.by_id)
        around = self.labels.get(one.get("id")) if one.get("id") else None
        if around is None:
            around = next(one.iterancestors("label"), None)
        return "" if around is None else self.said(around)

    def empty_forms(self, path):
        """(address, what is sent) of each form when a person fills in nothing and presses its first button."""
        for form in self.tree.iter("form"):
            if (form.get("method") or "").lower() != "post":
                continue
            inside = [one for one in form.iter("input", "button", "select", "textarea") if one.get("name")]
            sent = {one.get("name"): one.get("value") or "" for one in inside if one.get("type") == "hidden"}
            buttons = [one for one in inside if one.get("type") == "submit" or one.tag == "button"]
            if buttons:
                sent[buttons[0].get("name")] = buttons[0].get("value") or ""
            yield urljoin(path, form.get("action") or path), sent, frozenset(one.get("name") for one in inside)


def differences(before, after):
    """Lines that only one of two folders has, each with the pages where it is so."""
    found, only = defaultdict(list), []
    names = {file.relative_to(folder) for folder in (before, after) for file in folder.rglob("*.txt")}
    for name in sorted(names):
        if not ((before / name).exists() and (after / name).exists()):
            only.append(f"{name} is only in {before if (before / name).exists() else after}")
            continue
        old, new = ((folder / name).read_text(encoding="utf-8").splitlines() for folder in (before, after))
        gone, come = lost(old, new), lost(new, old)
        if gone or come:
            found[paired(gone, come)].append(str(name).removesuffix(".txt"))
    return only, found


def lost(lines, others):
    """The lines that ``others`` lacks, whatever white space stands in them."""
    left, seen = Counter("".join(line.split()) for line in others), []
    for line in sorted(lines):
        key = "".join(line.split())
        left[key] -= 1
        if left[key] < 0:
            seen.append(line)
    return seen


def paired(gone, come):
    """Each lost line beside the new one that is most like it."""
    lines = []
    for line in gone:
        like = difflib.get_close_matches(line, come, n=1, cutoff=0.5)
        lines.append(f"- {line}")
        if like:
            come.remove(like[0])
            lines.append(f"+ {like[0]}")
    return (*lines, *(f"+ {line}" for line in come))


def compare(before, after):
    only, found = differences(before, after)
    for lines, names in sorted(found.items(), key=lambda one: -len(one[1])):
        print(f"\n{len(names)} pages: {', '.join(names[:4])}{' …' if len(names) > 4 else ''}")  # noqa: T201
        print("\n".join(re.sub(r"(?<=.{600}).+", "…", line) for line in lines))  # noqa: T201
    print("\n".join(only))  # noqa: T201
    print(f"{sum(map(len, found.values())) + len(only)} pages differ.")  # noqa: T201
    return 1 if found or only else 0


class Wanted:
    """What was asked for on the command line, as a fixture."""

    def __init__(self, given):
        self.given = given

    @pytest.fixture
    def wanted(self):
        return self.given


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    commands = parser.add_subparsers(dest="command", required=True)
    drawing = commands.add_parser("draw")
    drawing.add_argument("folder", type=Path)
    drawing.add_argument("--only", nargs="+", default=[""], help="addresses whose name has one of these words")
    drawing.add_argument("--every-role", action="store_true")
    comparing = commands.add_parser("compare")
    comparing.add_argument("before", type=Path)
    comparing.add_argument("after", type=Path)
    given = parser.parse_args()
    if given.command == "compare":
        return compare(given.before, given.after)
    return pytest.main(["-q", "-p", "no:cacheprovider", "tests/support/draw_pages.py"], plugins=[Wanted(given)])


if __name__ == "__main__":
    sys.exit(main())
