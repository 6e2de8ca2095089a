"""The governing body's and the verifier's names in the portal's own texts."""

import ast
import re

import pytest
from django.conf import settings
from django.core.management import call_command
from django.template import Context, Template
from django.utils import translation

from core import governance
from tests import build

BOARD = governance.Names("هیئت‌مدیره", "board", "بازرس", "inspector", is_network=True)
APPS = ("accounts", "actionplans", "cluster_portal", "council", "ideas", "market", "reports")
FIXED_TEXTS = re.compile(r"/(migrations|models|importing|documents)/|verdict|subjects\.py|council/elections")
FUNCTIONS = {"gettext", "gettext_lazy", "pgettext", "pgettext_lazy", "ngettext"}


@pytest.mark.parametrize(
    ("language", "text", "expected"),
    [
        ("en", "Steering council minutes", "Board minutes"),
        ("en", "A supervisor reads the council’s drafts", "An inspector reads the board’s drafts"),
        ("en", '<a href="/council/">technical supervisor</a>', '<a href="/council/">inspector</a>'),
        ("en", "%(council)s {council} supervision", "%(council)s {council} supervision"),
        ("fa", "جلسه شورای راهبری با مشاور-ناظر فنی", "جلسه هیئت‌مدیره با بازرس"),
        ("fa", "در دستور شوراست؛ ناظر، متناظر", "در دستور هیئت‌مدیره است؛ بازرس، متناظر"),
    ],
)
def test_names_replace_whole_words_only(language, text, expected):
    with translation.override(language):
        assert (BOARD.apply(text), governance.PROGRAMME.apply(text)) == (expected, text)


def test_templates_rename_their_own_words_but_not_what_users_wrote(english):
    template = Template(
        '{% load i18n %}{% translate "Council" as word %}{{ word }}|{% translate "Council seats" %}|'
        "{% blocktranslate with b=other %}{{ a }}, {{ b }}: stopped by the council{% endblocktranslate %}"
    )

    with governance.using(BOARD):
        text = template.render(Context({"a": "City council & <us>", "other": "Supervisor training"}))

    assert text == "Board|Board seats|City council &amp; &lt;us&gt;, Supervisor training: stopped by the board"


@pytest.mark.django_db
def test_scheduled_jobs_use_todays_names(monkeypatch, english):
    build.cluster(governance_names={"2024-01-01": {"body": "board"}, "2090-01-01": {"body": "assembly"}})
    said = []
    jobs = {"reminder": lambda: said.append(governance.gettext("Council"))}
    monkeypatch.setattr("post.management.commands.tick.jobs", lambda: jobs)

    call_command("tick")

    assert said == ["Board"]


def texts_with_fixed_names(source):
    tree = ast.parse(source)
    imports = [node for node in tree.body if getattr(node, "module", "") == "django.utils.translation"]
    plain = {name.asname or name.name for node in imports for name in node.names if name.name in FUNCTIONS}
    calls = [node for node in ast.walk(tree) if isinstance(node, ast.Call) and getattr(node.func, "id", "") in plain]
    texts = [getattr(call.args["pgettext" in call.func.id], "value", "") for call in calls]
    return [text for text in texts if isinstance(text, str) and governance.has_term(text)]


def test_code_that_names_them_uses_the_gettext_of_core_governance():
    """Apart from texts that are stored, hashed, or headings of spreadsheets."""
    paths = [path for app in APPS for path in (settings.BASE_DIR / app).rglob("*.py")]
    sources = {str(path.relative_to(settings.BASE_DIR)): path.read_text(encoding="utf-8") for path in paths}

    assert texts_with_fixed_names("from django.utils.translation import gettext as _\n_('Council')") == ["Council"]
    assert [
        name for name, text in sources.items() if not FIXED_TEXTS.search(name) and texts_with_fixed_names(text)
    ] == []


def test_templates_name_them_in_translation_tags_only():
    """A ``_("…")`` argument is translated by Django alone."""
    sources = [path.read_text(encoding="utf-8") for path in (settings.BASE_DIR / "templates").rglob("*.html")]

    assert [text for text in re.findall(r'_\("([^"]*)"\)', "".join(sources)) if governance.has_term(text)] == []
