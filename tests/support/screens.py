"""Reading an admin screen as its user does."""

import html
import re

from django.utils.html import strip_tags


def words(markup):
    """The visible text, without what only screen readers get."""
    return " ".join(html.unescape(strip_tags(re.sub(r'<span class="vh">.*?</span>', "", markup))).split())


def content(response):
    return response.text.partition("<main")[2].partition(">")[2].partition("</main>")[0]


def table_rows(response):
    """The markup of each row that has a heading."""
    return re.findall(r'<tr>\s*(<th scope="row">.*?)</tr>', content(response), re.DOTALL)


def links(markup):
    """URLs by their labels."""
    found = re.findall(r'<a\b[^>]*?href="([^"]*)"[^>]*>(.*?)</a>', markup, re.DOTALL)
    return {words(label): html.unescape(url) for url, label in found}


def filled_buttons(response):
    found = re.findall(r'<(a|summary|button)\s[^>]*?class="[^"]*primary"[^>]*>(.*?)</\1>', content(response), re.DOTALL)
    return [words(label) for _tag, label in found]
