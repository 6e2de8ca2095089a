"""What is done once, before the web processes are forked."""

import gc
import gettext

import pytest
from django.conf import settings
from django.urls import clear_url_caches, get_resolver, reverse
from django.urls.resolvers import URLResolver
from django.utils import translation
from django.utils.translation import trans_real

from cluster_portal import packed_texts
from cluster_portal.address_lists import list_addresses
from cluster_portal.packed_texts import PackedTexts, pack_texts
from cluster_portal.warmup import set_apart


def test_garbage_is_looked_for_again_however_much_was_loaded():
    """Without it a process keeps what its pages left over until that is a quarter of the whole portal."""
    loaded = [[] for _ in range(400_000)]
    usual = gc.get_threshold()
    set_apart()
    before = gc.get_stats()[2]["collections"]
    try:
        gc.set_threshold(100, 2, 2)
        left_over = [[] for _ in range(50_000)]
    finally:
        gc.set_threshold(*usual)

    assert (len(loaded), len(left_over)) == (400_000, 50_000)
    assert gc.get_stats()[2]["collections"] > before


def test_addresses_are_listed_once_and_only_the_lists_that_are_asked_stay(monkeypatch):
    clear_url_caches()
    list_addresses()
    monkeypatch.setattr(URLResolver, "_populate", lambda _resolver: pytest.fail("A list was made again."))
    names = ["healthz", "reports:home", "members:firm_list", "account_logout", "admin:council_meeting_add"]

    for language, prefix in {"fa": "", "en": "/en"}.items():
        with translation.override(language):
            paths = ["/", "/members/", "/accounts/logout/", "/admin/council/meeting/add/"]
            assert [reverse(name) for name in names] == ["/healthz", *(prefix + path for path in paths)]
            _prefix, desk = get_resolver().namespace_dict["admin"]
            assert language not in desk._reverse_dict


def test_every_translation_is_the_same_once_they_are_packed(monkeypatch):
    monkeypatch.setattr(trans_real, "_translations", {})
    with (settings.BASE_DIR / "locale/fa/LC_MESSAGES/django.mo").open("rb") as file:
        ours = gettext.GNUTranslations(file)._catalog
    singular = next(key[0] for key in ours if isinstance(key, tuple))

    pack_texts()

    persian = trans_real.translation("fa")
    packed = persian._catalog._catalogs[0]
    assert (type(packed), packed.used, gettext._translations) == (PackedTexts, {}, {})
    assert persian.ngettext(singular, "many", 5) == ours[singular, 1]
    assert persian.gettext("Nobody translated this.") == "Nobody translated this."
    assert persian.gettext("Enter a valid UUID.") != "Enter a valid UUID."  # of Django's own
    assert dict(packed) == ours


def test_texts_with_the_same_hash_are_told_apart(monkeypatch):
    monkeypatch.setattr(packed_texts, "hash", len, raising=False)

    packed = PackedTexts({"one": "یک", "two": "دو", "three": "سه"})

    assert [packed.get(key) for key in ("two", "one", "six", "three", "eleven")] == ["دو", "یک", None, "سه", None]
