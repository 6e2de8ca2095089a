"""A first visit asks for one style sheet."""

import json
import re

import brotli
import pytest
from django.conf import settings
from django.core.management import call_command
from django.test import override_settings

from cluster_portal.storage import as_served, bundled
from tests.browser.serving import read

CSS = settings.BASE_DIR / "static" / "css"


def test_the_bundle_holds_its_parts_in_their_order_and_print_only_for_print():
    text = bundled("css/site.css", read)

    places = [text.index(read(f"css/{part}.css")) for part in ("tokens", "base", "components", "print")]
    assert places == sorted(places)
    assert f"@media print {{\n{read('css/print.css')}}}\n" in text
    assert "@import" not in text.replace("imports", "")


def test_an_import_from_another_folder_stays():
    sheet = '@import url("../vendor/x.css") layer(x);\n@import url("part.css");\n'

    assert bundled("css/a.css", {"css/a.css": sheet, "css/part.css": "p {}\n"}.get) == (
        '@import url("../vendor/x.css") layer(x);\np {}\n'
    )


@pytest.fixture(scope="module")
def collected(tmp_path_factory):
    """Our own static files as a real installation serves them."""
    folder = tmp_path_factory.mktemp("static")
    with override_settings(
        STATIC_ROOT=folder,
        STATICFILES_FINDERS=["django.contrib.staticfiles.finders.FileSystemFinder"],
        STORAGES=settings.STORAGES | {"staticfiles": {"BACKEND": "cluster_portal.storage.BundlingStorage"}},
    ):
        call_command("collectstatic", "--noinput", verbosity=0)
        yield folder


def test_collecting_twice_serves_one_sheet_with_the_fonts_by_their_hashed_names(collected):
    call_command("collectstatic", "--noinput", verbosity=0)

    (sheet,) = collected.glob("css/site.*.css")
    fonts = collected.glob("vendor/vazirmatn-33.0.3/Vazirmatn-*.*.woff2")
    named = [f'"../vendor/vazirmatn-33.0.3/{font.name}"' for font in fonts]
    assert set(re.findall(r"url\((.*?)\)", sheet.read_text())) == set(named)
    assert len(named) == 2


def test_sheets_leave_out_what_only_their_writers_read(collected):
    for name in ("site", "firm"):
        (sheet,) = collected.glob(f"css/{name}.*.css")
        text = sheet.read_text()
        assert "/*" not in text
        assert "\n " not in text
        assert text.count("{") == text.count("}") == bundled(f"css/{name}.css", read).count("{")


def test_style_font_and_icon_of_a_first_visit_leave_the_page_more_than_half_of_110_kb():
    style = len(brotli.compress(as_served("css/site.css", read).encode()))
    font = (settings.BASE_DIR / "static/vendor/vazirmatn-33.0.3/Vazirmatn-fa-en.woff2").stat().st_size
    icon = (settings.BASE_DIR / "static/img/icon.svg").stat().st_size

    assert style + font + icon <= 50_000


def test_what_the_server_in_front_says_by_itself_stands_beside_the_sheet_that_it_names(collected):
    (sheet,) = collected.glob("css/site.*.css")

    for status, persian, english in [
        (503, "سامانه موقتاً در دسترس نیست", "The portal is temporarily unavailable"),
        (429, "تعداد درخواست‌ها بیش از حد مجاز است", "Too many requests at once"),
        (413, "حجم فایل‌ها بیش از حد مجاز است", "The files are too large"),
    ]:
        page = (collected / f"proxy/{status}.html").read_text(encoding="utf-8")
        assert f'href="/static/css/{sheet.name}"' in page
        assert persian in page
        assert english in page
    assert json.loads((collected / "proxy/503.json").read_text(encoding="utf-8"))["code"] == "unavailable"
