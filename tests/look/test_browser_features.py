"""Nothing that a user needs depends on a feature that Firefox 115, the last for Windows 7, lacks."""

import re

import pytest
from django.conf import settings

STATIC = settings.BASE_DIR / "static"
NEW_CSS = re.compile(
    r"&|@(?:scope|starting-style|property|position-try)\b|:popover-open|:open\b|:state\(|\d(?:r?lh|cq[a-z]+)\b"
    r"|\b(?:light-dark|anchor|anchor-size|calc-size|round|mod)\(|\((?:from|scripting)\b"
    r"|\b(?:anchor-name|position-anchor|position-area|zoom|transition-behavior)\s*:"
)
NESTED_RULE = re.compile(r"(?:^|[{}])\s*[^@{}\s][^{}]*\{[^{}]*\{")
NEW_JS = re.compile(
    r"[pP]opover|\b(?:Object|Map)\.groupBy|\bPromise\.(?:withResolvers|try)\b|\bURL\.parse\b|\bAbortSignal\.any\b"
    r"|\bIntl\.(?:Segmenter|DurationFormat)|\bRegExp\.escape|\b(?:Temporal|Iterator|CloseWatcher|navigation)\.[a-zA-Z]"
    r"|\.(?:union|intersection|difference|isSubsetOf|startViewTransition|setHTMLUnsafe|requestClose|toWellFormed)\("
    r"|\.(?:keys|values|entries)\(\)\.(?:map|filter|find|some|every|forEach|toArray)\(|:has\(|clipboard\.(?:read|write\()"
)
NEW_HTML = re.compile(
    r"<search\b|<[a-z][^<>]*\s(?:popover[a-z]*|commandfor|closedby|shadowrootmode)[\s=>]|until-found"
    r"""|type=["'](?:month|week)["']"""
)
# A rule with :has() may only refine spacing and colours.
COSMETIC = re.compile(
    r"margin|padding|border|background|gap|flex-direction|float|grid-|(?:max-)?inline-size|order|break-|font-|line-"
)
STATE = re.compile(r":has\(.*:(?:checked|focus)")
# Each adds to something that works without it.
REDUNDANT = {
    # a visible checkbox or radio button
    ".choices .check:has(:checked)",
    '.check:has([type="radio"]:checked)',
    ".grade:has(:checked)",
    ".ideas__grades label:has(:checked)",
    ".plan-rows tbody:has([name$=-DELETE]:checked) :is(input:not([type=checkbox]), select, textarea)",
    # these only hide: without them, a row of the progress table shows everything from the start
    ".progress-row:not(:has(.num:not(:placeholder-shown), .new :checked)) > .words small",
    ".progress-row:has(> .more[open]) > .words .carried",
    ".progress-row:not(.typed, :has(.num:not(:placeholder-shown), .new :checked, .more[open])) > :is(.words, .more)",
    # conditional-fields.js
    '.reg__form:has([value="producer"]:checked) [data-only]',
    '.reg__form:has([value="company"]:checked) [data-only="guild"]',
    '.reg__form:has([value="guild"]:checked) [data-only="company"]',
}


def without_comments(text):
    return re.sub(r"/\*.*?\*/", "", text, flags=re.DOTALL)


def split_selectors(text):
    """The selectors of a list; commas inside parentheses do not separate."""
    selectors, depth = [""], 0
    for character in text:
        depth += {"(": 1, ")": -1}.get(character, 0)
        if character == "," and not depth:
            selectors.append("")
        else:
            selectors[-1] += character
    return [" ".join(selector.split()) for selector in selectors]


def needs_has(css):
    """The selectors whose loss matters. A browser drops a whole rule for one selector that it does not know."""
    found = []
    for head, body in re.findall(r"([^{};]*:has\([^{}]*)\{([^{}]*)\}", css):
        is_cosmetic = all(COSMETIC.match(line.strip()) for line in body.split(";") if line.strip())
        found += [one for one in split_selectors(head) if ":has(" not in one or STATE.search(one) or not is_cosmetic]
    return [selector for selector in found if selector not in REDUNDANT]


def css_faults(text):
    css = without_comments(text)
    return NEW_CSS.findall(css) + NESTED_RULE.findall(css) + needs_has(css)


def js_faults(text):
    return NEW_JS.findall(without_comments(text))


@pytest.mark.parametrize(
    ("folder", "pattern", "faults"),
    [(STATIC / "css", "*.css", css_faults), (STATIC / "js", "*.js", js_faults),
     (settings.BASE_DIR / "templates", "*.html", NEW_HTML.findall)],
    ids=["css", "js", "html"],
)  # fmt: skip
def test_files_need_no_newer_browser(folder, pattern, faults):
    files = sorted(folder.rglob(pattern))

    assert files
    assert {path.name: found for path in files if (found := faults(path.read_text()))} == {}


@pytest.mark.parametrize(
    ("faults", "text"),
    [
        (css_faults, ".seg label:has(:checked) { background: red; }"),
        (css_faults, ".row:has(.error) .details { display: block; }"),
        (css_faults, ".a, .b:has(.c) { margin: 0; }"),
        (css_faults, "@media print { .a { color: red; .b { color: blue; } } }"),
        (css_faults, ".a { color: light-dark(red, blue); }"),
        (js_faults, "menu.showPopover()"),
        (js_faults, "Object.groupBy(rows, kind)"),
        (NEW_HTML.findall, '<nav id="menu"\n  popover>'),
    ],
)
def test_a_newer_feature_is_noticed(faults, text):
    assert faults(text)


def test_cosmetic_use_is_allowed():
    assert css_faults("@media print { .card:has(> .a, > .b) { padding: 0; } }") == []
