"""The demo shows its sample texts in English even where the model has no English field."""

import tomllib

import pytest
from django.conf import settings as project
from django.utils import translation

from persian.pairs import PERSIAN
from persian.sample_english import sample_english
from tests.reports.shown import shown
from tests.support import build

REMARK, ENGLISH = "کار آغاز شد.", "Work has started."
# Keys of the sample files whose texts public pages show.
PUBLIC = {
    "progress": {"text", "reason", "returned", "fall", "caption"},
    "reading": {"note", "reason", "returned", "caption"},
    "funding": {"note", "reversed"},
    "criterion": {"note", "caption"},
    "course": {"teacher", "syllabus", "cancelled_because"},
    "finding": {"note", "closing_note"},
    "meeting": {"text", "why", "note", "presenter"},
    "need": {"buyer_name", "text", "answer", "why"},
    "network": {"result"},
    "plan": {"begun", "continued", "finished"},
}


def texts_without_english(value, keys):
    for row in value if isinstance(value, list) else [value]:
        for key, item in row.items() if isinstance(row, dict) else ():
            if key in keys and f"{key}_en" not in row and isinstance(item, str | list):
                yield from filter(PERSIAN.search, [item] if isinstance(item, str) else item)
            else:
                yield from texts_without_english(item, keys)


def test_every_public_text_of_the_samples_has_english(settings):
    settings.DEMO = True
    files = [
        tomllib.loads(path.read_text(encoding="utf-8"))
        for path in project.BASE_DIR.glob("samples/*/*.toml")
        if path.stem.startswith(("sample", "live"))
    ]
    texts = {
        text for file in files for name, keys in PUBLIC.items() for text in texts_without_english(file.get(name), keys)
    }

    with translation.override("en"):
        assert sorted(text for text in texts if not sample_english(text)) == []
    assert texts


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("is_demo", "prefix", "text", "expected"),
    [
        (True, "/en", REMARK, ("en", "ltr", ENGLISH)),
        (True, "/en", f"{REMARK}\nخط دیگر", ("fa", "rtl", f"{REMARK} خط دیگر (in Persian)")),
        (True, "", REMARK, ("fa", "rtl", REMARK)),
        (False, "/en", REMARK, ("fa", "rtl", f"{REMARK} (in Persian)")),
    ],
)
def test_only_an_english_page_of_a_demo_translates_minutes(client, settings, is_demo, prefix, text, expected):
    settings.DEMO = is_demo
    meeting = build.meeting(state="published", source=build.source())
    build.agenda_item(meeting, text=text)

    page = shown(client.get(f"{prefix}/council/meetings/{meeting.key}/")).one("main")

    [found] = [node for node in page.all("p") if node.text.startswith((REMARK, ENGLISH))]
    assert (found.attributes["lang"], found.attributes["dir"], " ".join(found.text.split())) == expected
