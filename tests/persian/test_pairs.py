"""What an English page makes of names and texts that were typed in Persian."""

import pytest
from django.template import Context, Template
from django.utils.translation import override

from persian.cities import FILE, city_name


def drawn(template, **context):
    return Template(template).render(Context(context))


@pytest.mark.parametrize(
    ("typed", "english"),
    [
        ("اهواز", "Ahvaz"),
        ("خرم آباد", "Khorramabad"),
        ("خرم‌آباد", "Khorramabad"),
        ("خرمآباد", "Khorramabad"),
        ("Ahvaz", "Ahvaz"),
        ("شهری که فهرست نمی‌شناسد", "شهری که فهرست نمی‌شناسد"),
        ("", ""),
    ],
)
def test_a_city_has_its_english_name_on_english_pages_alone(typed, english):
    with override("en"):
        assert city_name(typed) == english
    assert city_name(typed) == ("اهواز" if typed == "Ahvaz" else typed)


def test_each_line_of_the_cities_holds_a_persian_and_an_english_name():
    lines = [line.split("\t") for line in FILE.read_text(encoding="utf-8").splitlines()]

    assert lines
    assert all(len(line) == 2 and not line[0].isascii() and line[1].isascii() for line in lines)


def test_a_text_that_exists_in_persian_only_says_so_to_who_reads_english():
    with override("en"):
        assert drawn("{{ text|in_persian }}", text="کارگاه برگزار شد") == (
            '<small class="muted" lang="en" dir="ltr">(in Persian)</small>'
        )
        assert drawn("{{ text|in_persian }}", text="ISO 9001") == ""
        assert drawn("{{ text|in_persian:shown }}", text="کارگاه", shown="Workshop") == ""
    assert drawn("{{ text|in_persian }}", text="کارگاه برگزار شد") == ""
