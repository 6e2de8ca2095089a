"""The house rules that a machine can hold. Each rule also looks at a small house that breaks it."""

import ast
import re
import tomllib
from functools import cache
from pathlib import Path

import pytest
from django.apps import apps
from django.conf import settings

ROOT = Path(__file__).resolve().parent.parent
BETWEEN_APPS, INSIDE_APPS = tomllib.loads((ROOT / "pyproject.toml").read_text())["tool"]["importlinter"]["contracts"]
LAYERS = BETWEEN_APPS["layers"]
LEVEL = {package: level for level, layer in enumerate(reversed(LAYERS)) for package in layer.split(" | ")}
FORBIDDEN_MODULES = {"utils", "helpers", "common", "signals"}
LONGEST_FILE, LONGEST_FUNCTION = 400, 60
IMPORTS = (ast.Import, ast.ImportFrom)
CODE = [*sorted(LEVEL), "tests", "benchmarks", "deploy", "locale"]


def python_files(root=ROOT, folders=CODE):
    files = [path for folder in folders for path in sorted((root / folder).rglob("*.py"))]
    assert files
    return [path for path in files if "migrations" not in path.parts]


def rooms_files(root=ROOT):
    return python_files(root, sorted(LEVEL))


def templates(root=ROOT):
    return [path for path in sorted((root / "templates").rglob("*")) if path.suffix in {".html", ".svg"}]


def line(path, number, root=ROOT):
    return f"{path.relative_to(root).as_posix()}:{number}"


def saves(models):
    """Our own classes in the ancestry of models (abstract ones too) that write their own ``save`` or ``delete``."""
    own = {ancestor for model in models for ancestor in model.__mro__ if ancestor.__module__.split(".")[0] in LEVEL}
    return sorted(one.__qualname__ for one in own if {"save", "delete", "save_base"} & set(vars(one)))


class Code:
    """What the rules ask of a Python file, which is parsed once for all of them."""

    def __init__(self, path):
        self.text = path.read_text(encoding="utf-8")
        nodes = list(statements(ast.parse(self.text)))
        self.imports = [(node.lineno, names(node)) for node in nodes if isinstance(node, IMPORTS)]
        self.functions = [
            (node.name, node.lineno, node.end_lineno) for node in nodes if isinstance(node, ast.FunctionDef)
        ]


def statements(node):
    """All below a node, without the expressions in them, which are most of a file."""
    for part in ("body", "handlers", "orelse", "finalbody", "cases"):
        for child in getattr(node, part, []):
            yield child
            yield from statements(child)


code_of = cache(Code)


def names(node):
    return [getattr(node, "module", "") or "", *(alias.name for alias in node.names)]


def signals(path):
    """Lines that import what connects or receives a signal."""
    for number, imported in code_of(path).imports:
        if any(name.startswith("django.db.models.signals") or name in {"receiver", "signals"} for name in imported):
            yield number


def inner_imports(path):
    """Lines of imports inside a function without a reason beside or above them; ``ready()`` has one by nature."""
    code = code_of(path)
    lines = code.text.splitlines()
    functions = [range(first, last + 1) for name, first, last in code.functions if name != "ready"]
    found = {number for number, _names in code.imports if any(number in function for function in functions)}
    excused = set()
    for number in sorted(found):
        above = lines[number - 2].strip()
        beside = lines[number - 1].partition("#")[2].replace("noqa: PLC0415", "").strip()
        if beside or above.startswith("#") or number - 1 in excused:
            excused.add(number)
    return sorted(found - excused)


def upward_relations(models, level=LEVEL):
    """Foreign keys, by string or not, that point to a room above or beside their own."""
    for model in models:
        room = model._meta.app_label
        for field in model._meta.get_fields():
            target = getattr(field, "related_model", None)
            if target is None or target == "self" or not getattr(field, "concrete", False):
                continue
            there = target._meta.app_label
            is_user = target._meta.label == settings.AUTH_USER_MODEL
            if there in level and there != room and not is_user and level[there] >= level[room]:
                yield f"{model._meta.label}.{field.name} -> {target._meta.label}"


INLINE = {
    "style attribute": re.compile(r"<[^>\n]*\sstyle\s*=|\sstyle\s*=\s*[\"']", re.IGNORECASE),
    "handler": re.compile(r"<[^>\n]*\son[a-z]+\s*=|\son[a-z]+\s*=\s*[\"']", re.IGNORECASE),
    "style element": re.compile(r"<style\b", re.IGNORECASE),
    "script without src": re.compile(
        r"<script\b(?![^>]*\bsrc=)(?![^>]*type=\"application/(?:ld\+)?json\")", re.IGNORECASE
    ),
    "javascript address": re.compile(r"javascript:", re.IGNORECASE),
    "other host": re.compile(r"(?:src|href)=[\"'](?:https?:)?//[^\"'{]*\.(?:css|js|woff2?|png|svg)", re.IGNORECASE),
}


def inline_in(path):
    text = path.read_text(encoding="utf-8")
    for name, pattern in INLINE.items():
        for found in pattern.finditer(text):
            yield f"{len(text[: found.end()].splitlines())}: {name}"


def test_every_room_is_registered_and_every_own_app_is_a_room():
    own = {config.label for config in apps.get_app_configs() if Path(config.path).parent == ROOT}

    assert own == {name for name in LEVEL if (ROOT / name / "apps.py").exists()}


def test_the_anatomy_covers_every_app_and_its_exceptions_only_shrink():
    covered = {name for name, level in LEVEL.items() if LEVEL["accounts"] <= level <= LEVEL["editions"]}

    assert set(INSIDE_APPS["containers"]) == covered
    assert len(INSIDE_APPS["ignored_imports"]) <= 9


def test_no_relation_points_upwards():
    own = [model for model in apps.get_models(include_auto_created=True) if model._meta.app_label in LEVEL]

    assert own
    assert list(upward_relations(own)) == []


def test_an_upward_relation_would_be_found():
    """Negative control: turned upside down, the chain is broken by relations that stand there."""
    turned = {room: -level for room, level in LEVEL.items()}
    own = [model for model in apps.get_models() if model._meta.app_label in LEVEL]

    assert "council.Decision.supersedes -> council.Decision" not in list(upward_relations(own, turned))
    assert "actionplans.ActionPlan.approved_by -> council.Decision" in list(upward_relations(own, turned))


def test_no_model_writes_its_own_save_and_no_signal_is_used():
    assert saves(apps.get_models()) == []
    lines = [line(path, number) for path in rooms_files() for number in signals(path)]
    assert lines == []


def test_a_model_that_writes_its_own_save_would_be_found():
    parent = type("Kept", (), {"__module__": "council.models", "save": None})

    assert saves([type("Row", (parent,), {"__module__": "council.models"})]) == ["Kept"]


def test_no_module_is_a_drawer_for_everything():
    assert [str(path.relative_to(ROOT)) for path in rooms_files() if path.stem in FORBIDDEN_MODULES] == []
    assert [str(path) for path in ROOT.glob("*/") if path.name in FORBIDDEN_MODULES] == []


def test_imports_stand_at_the_top_save_with_a_reason():
    assert [line(path, number) for path in rooms_files() for number in inner_imports(path)] == []


def test_unions_state_their_order():
    """Django 6.1 applies the default ordering to a union, and fails if its columns are not selected."""
    union = re.compile(r"(?<!set)(?<!set\(\))\.union\((?!.*\.order_by\()")
    found = [path.relative_to(ROOT).as_posix() for path in rooms_files() if union.search(path.read_text())]
    assert found == ["spreadsheets/importing/money.py"]  # a union of sets


def test_no_file_is_too_long():
    """Split a file that fails by its jobs; never squeeze it. The settings are one job, whatever their length."""
    sizes = {str(path.relative_to(ROOT)): len(path.read_text(encoding="utf-8").splitlines()) for path in python_files()}
    del sizes["cluster_portal/settings.py"]

    assert {path: size for path, size in sizes.items() if size > LONGEST_FILE} == {}


def test_no_function_is_too_long():
    functions = [(path, first, last) for path in rooms_files() for _name, first, last in code_of(path).functions]

    assert functions
    assert [line(path, first) for path, first, last in functions if last - first >= LONGEST_FUNCTION] == []


def test_templates_hold_no_inline_style_script_or_handler():
    assert templates()
    assert [f"{path.relative_to(ROOT)}:{found}" for path in templates() for found in inline_in(path)] == []


def test_migrations_are_named_by_hand_and_stand_in_one_line():
    found = [sorted(path.stem for path in (ROOT / room / "migrations").glob("[0-9]*.py")) for room in LEVEL]

    assert any(found)
    for names in found:
        assert [name for name in names if "auto" in name.split("_")[1:2] or re.search(r"_\d{8}_", name)] == []
        assert [name[:4] for name in names] == [f"{number:04d}" for number in range(1, len(names) + 1)]


@pytest.mark.parametrize(
    ("text", "found"),
    [
        ('<p style="color: red">', ["1: style attribute"]),
        ('<p {% if a > b %}hidden{% endif %}\n   style="color: red">', ["2: style attribute"]),
        ('<a href="/" onclick="go()">', ["1: handler"]),
        ("<style>p {}</style>", ["1: style element"]),
        ("<script>go()</script>", ["1: script without src"]),
        ('<script src="/static/js/a.js" defer></script>', []),
        ('<a href="javascript:go()">', ["1: javascript address"]),
        ('<link href="https://cdn.example/a.css">', ["1: other host"]),
        ('<p class="style-on">on = {{ on }}</p>', []),
    ],
)
def test_a_template_that_breaks_the_rule_is_found(tmp_path, text, found):
    path = tmp_path / "page.html"
    path.write_text(text)

    assert list(inline_in(path)) == found


@pytest.mark.parametrize(
    ("text", "found", "imports"),
    [
        ("from django.dispatch import receiver\n", [1], []),
        ("from django.db.models.signals import post_save\n", [1], []),
        ("def f():\n    import typst\n", [], [2]),
        ("def f():\n    import typst  # noqa: PLC0415\n", [], [2]),
        ("def f():\n    import typst  # noqa: PLC0415  (slow: 80 ms)\n", [], []),
        ("def f():\n    # slow\n    import typst\n    import openpyxl\n", [], []),
        ("def ready(self):\n    from a import b\n", [], []),
    ],
)
def test_code_that_breaks_the_rule_is_found(tmp_path, text, found, imports):
    path = tmp_path / "services.py"
    path.write_text(text)

    assert (list(signals(path)), inner_imports(path)) == (found, imports)
