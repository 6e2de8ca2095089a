"""What the page of the search shows: groups of results with their counts, each with its words marked."""

import datetime as dt
import re
from functools import lru_cache

from django.http import QueryDict
from django.urls import reverse
from django.utils.html import format_html, format_html_join
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from core import modules
from council.domain.office_texts import as_plain_text
from council.models.decision import closed_words
from members.views.directory.asking import written
from persian.cities import city_name
from persian.codes import canonical_code
from persian.digits import to_latin
from persian.jalali import year_name
from persian.text import ZWNJ, search_key
from reports.domain.wording.words import sentence
from search.finding import PER_KIND, PER_PAGE
from search.models import Kind
from search.rows import address_of, is_named_in_persian, other_names, texts_of, title_of
from search.words import list_spellings
from trainings.services.certificates import CODE_GROUPS

CODE = re.compile(r"[\dA-Za-z]{4}(?:[-–‌ ]?[\dA-Za-z]{4}){4}", re.ASCII)
LONGEST = 180  # signs of a cut text
LAST = 1000  # the rank of a kind of which no row is shown
BEFORE = 60  # of them before the first word that was found


@lru_cache(maxsize=4096)
def folded(sign):
    """One sign as ``search_key()`` compares it; a ZWNJ and any break is a space."""
    return " " if sign == ZWNJ or sign.isspace() else search_key(sign)


def spans(text, words):
    """[(start, end)] of the signs of a text in which one of the words stands, in order and without overlap.

    Of whole texts, before they are HTML.
    """
    return spans_of(text, tuple(words))


@lru_cache(maxsize=512)
def spans_of(text, words):
    """Remembered, because a text is chosen, cut and marked by the same places."""
    keys, places = [], []
    for place, sign in enumerate(text):
        for letter in folded(sign):
            if letter != " " or (keys and keys[-1] != " "):
                keys.append(letter)
                places.append(place)
    key = "".join(keys)
    parts = [part for spellings in list_spellings(words) for part in spellings]
    found = sorted((places[start], places[end - 1] + 1) for part in parts for start, end in occurrences(key, part))
    merged = []
    for start, end in found:
        if merged and start <= merged[-1][1]:
            merged[-1] = (merged[-1][0], max(end, merged[-1][1]))
        else:
            merged.append((start, end))
    return merged


def occurrences(key, spelling):
    """Where a spelling stands in a folded text. A space at either of its ends asks for the edge of a word."""
    word = spelling.strip()
    start = key.find(word)
    while start >= 0:
        end = start + len(word)
        begins_well = not spelling.startswith(" ") or start == 0 or key[start - 1] == " "
        ends_well = not spelling.endswith(" ") or not key[end : end + 1].isalnum()
        if begins_well and ends_well:
            yield start, end
        start = key.find(word, start + 1)


def marked(text, words):
    """The whole text as HTML with ``<mark>`` around the words."""
    return pieces(text, spans(text, words), 0, len(text))


def excerpt(text, words):
    """About 180 signs of a text around the first word that stands in it, marked; its beginning where none does."""
    found = spans(text, words)
    begin = max(0, found[0][0] - BEFORE) if found else 0
    end = min(len(text), begin + LONGEST)
    begin, end = at_words(text, begin, end)
    before, after = "… " if begin else "", " …" if end < len(text) else ""
    return format_html("{}{}{}", before, pieces(text, found, begin, end), after)


def at_words(text, begin, end):
    """The cut moved to the next spaces, where there are any nearby."""
    if begin and (space := text.find(" ", begin, begin + BEFORE // 2)) >= 0:
        begin = space + 1
    if end < len(text) and (space := text.rfind(" ", end - BEFORE // 2, end)) > begin:
        end = space
    return begin, end


def pieces(text, found, begin, end):
    parts, here = [], begin
    for first, last in found:
        start, stop = max(first, begin), min(last, end)
        if start < stop:
            parts += [text[here:start], format_html("<mark>{}</mark>", text[start:stop])]
            here = stop
    return format_html_join("", "{}", ((part,) for part in [*parts, text[here:end]]))


def start_context(text):
    """The page before anything is asked. No query."""
    return {"text": text, "kinds": [], "groups": [], "is_asked": False, "elsewhere": elsewhere()}


def results_context(answer, text, kind, page):
    """The context of ``search/search.html``. No query."""
    words = answer.words
    counts = answer.counts | {Kind.FIRM: answer.firms.count}
    kinds = [one for one in Kind if counts.get(one) != 0 and one in counts]
    total = None if None in counts.values() else sum(counts.values())
    best_first = sorted(kinds, key=lambda one: answer.ranks.get(one, LAST))
    groups = [group(answer, one, counts[one], words, text, kind, page) for one in best_first if kind in ("", one)]
    return {
        "text": text,
        "is_asked": True,
        "is_partial": answer.is_partial and bool(groups),
        "certificate": certificate_page(text),
        "kind": kind,
        "total": total,
        "kinds": kind_links(kinds, counts, total, text, kind),
        "groups": groups,
        "elsewhere": elsewhere(),
        "sample": any(item["is_sample"] for one in groups for item in one["items"]),
        "everything": address(text),
    }


def certificate_page(text):
    """Where the code of a certificate is checked, if the text looks like one. Nothing is asked of the code here."""
    code = canonical_code(text, CODE_GROUPS) if CODE.fullmatch(to_latin(text)) else None
    return code and {"code": code, "url": reverse("trainings:certificate_check", args=[code])}


def address(text, **more):
    query = QueryDict(mutable=True)
    query["q"] = text
    query.update(more)
    return f"{reverse('search:search')}?{query.urlencode()}"


def kind_links(kinds, counts, total, text, chosen):
    """«All», then each kind in which something was found, with how much. ``count`` is None beyond 1,000 firms."""
    links = [{"words": _("All"), "count": total, "url": address(text), "is_chosen": not chosen}]
    for kind in kinds:
        url = address(text, kind=kind.value)
        links.append({"words": kind.label, "count": counts[kind], "url": url, "is_chosen": kind == chosen})
    return links


def group(answer, kind, count, words, text, chosen, page):
    """One kind: its results, and where there are more."""
    is_firms = kind == Kind.FIRM
    limit = None if chosen else PER_KIND
    items = (
        [firm_item(entry, words) for entry in answer.firms.entries[:limit]]
        if is_firms
        else [item(kind, data, words) for data in answer.rows.get(kind, ())]
    )
    found = {"kind": kind.value, "title": kind.label, "count": count, "items": items, "more": "", "pages": {}}
    if not chosen and (count is None or count > len(items)):
        found["more"] = address(text, kind=kind.value)
    elif chosen and is_firms:
        found["pages"] = firm_pages(answer.firms, text)
    elif chosen:
        found["pages"] = pages(count, text, kind, page)
    return found


def pages(count, text, kind, page):
    """Addresses of the pages before and after."""
    before = address(text, kind=kind.value, page=page - 1) if page > 1 else ""
    after = address(text, kind=kind.value, page=page + 1) if count > page * PER_PAGE else ""
    return {"previous": before, "following": after}


def firm_pages(found, text):
    kind = Kind.FIRM.value
    return {
        "previous": address(text, kind=kind, before=written(found.previous)) if found.previous else "",
        "following": address(text, kind=kind, after=written(found.following)) if found.following else "",
    }


def item(kind, data, words):
    english = get_language() == "en"
    title = sentence(title_of(kind, data))
    if kind == Kind.PAGE and data["year"]:
        title = f"{title} ({year_name(int(data['year']))})"
    if kind == Kind.NEWS:
        data = data | {name: as_plain_text(data[name]) for name in ("text", "text_en")}
    closed = data["closed"]
    names = _(", ").join(other_names(data)) if kind == Kind.CAPABILITY else ""
    text = told([*texts_of(data, english=english), *filter(None, [names])], words)
    return {
        "url": address_of(kind, data),
        "title": marked(title, words),
        "title_is_persian": english and is_named_in_persian(kind, data),
        "text": closed_words(dt.date.fromisoformat(closed)) if closed else excerpt(text, words),
        "text_is_persian": english and not closed and is_persian(text),
        "day": dt.date.fromisoformat(data["date"]) if data["date"] else None,
        "is_sample": bool(data["sample"]),
        "source": data.get("source") and {"number": data["source"]},
    }


def firm_item(entry, words):
    english = get_language() == "en"
    title = entry.name_en if english and entry.name_en else entry.name
    pair = [entry.about_en, entry.about] if english else [entry.about, entry.about_en]
    text = told([part for part in pair if part], words)
    return {
        "url": reverse("members:firm_detail", args=[entry.slug]),
        "title": marked(title, words),
        "title_is_persian": english and not entry.name_en,
        "text": excerpt(text, words),
        "text_is_persian": english and is_persian(text),
        "place": city_name(entry.city),
        "day": None,
        "is_sample": entry.is_sample,
    }


def told(texts, words):
    """The first of the texts in which a word stands, else the first of all."""
    return next((text for text in texts if spans(text, words)), texts[0] if texts else "")


def is_persian(text):
    """Whether a text is to be read from right to left."""
    return any("\u0600" <= sign <= "\u06ff" for sign in text[:200])


def elsewhere():
    """Where to look without words."""
    pages = {
        "council:decision_list": _("Decision register"),
        "members:firm_list": _("Member firms"),
        "trainings:course_list": _("Training courses"),
        "reports:progress_index": _("Progress by year"),
        "market:finding_list": _("All findings"),
    }
    return [{"url": reverse(name), "words": words} for name, words in pages.items() if modules.allows("urls", name)]
