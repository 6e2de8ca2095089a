"""Django's Persian lags behind its source. A text that fails here goes into ``core/admin/django_words.py``."""

import re

from django.utils import translation

from cluster_portal.admin_site import ScriptWords
from tests.support.django_texts import page_texts, script_texts

PLACEHOLDER = re.compile(r"%(\(\w+\))?[a-z]|\{\w*\}")
SAME_IN_PERSIAN = {"IPv4", "IPv6"}


def translate(text):
    if "plural" in text:
        return translation.ngettext(text["id"], text["plural"], 1)
    if "context" in text:
        return translation.pgettext(text["context"], text["id"])
    return translation.gettext(text["id"])


def has_words(text):
    return bool(re.search("[A-Za-z]", PLACEHOLDER.sub("", text))) and text not in SAME_IN_PERSIAN


def test_pages_have_no_english_from_django():
    texts = [text for text in page_texts() if has_words(text["id"])]

    with translation.override("fa"):
        english = {text["id"] for text in texts if translate(text) == text["id"]}

    assert {"Run", "- Select an option -"} <= {text["id"] for text in texts}
    assert english == set()


def test_scripts_have_no_english_from_django(rf):
    texts = {text for text in script_texts() if has_words(text)}

    with translation.override("fa"):
        view = ScriptWords(packages=["django.contrib.admin"])
        view.get(rf.get("/"))
        catalogue = view.get_catalog()

    assert "Choose all %s" in texts
    assert {text for text in texts if catalogue.get(text, text) == text} == set()
