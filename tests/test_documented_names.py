"""Every setting, command, option and class that the user docs name exists."""

import pkgutil
import re

from django.conf import settings
from django.core.management import get_commands, load_command_class

from cluster_portal.command_help import SERVERS

ROOT = settings.BASE_DIR
USER_DOCS = ["README*.md", "docs/guide/*.md", "docs/operations/*.md", "templates/admin/help/*/*.html"]
SETTING = re.compile(r"\b[A-Z][A-Z0-9]*(?:_[A-Z0-9]+)+\b|(?<=`)[A-Z]{4,}(?=[=`])")
COMMAND_LINE = re.compile(r"(?<![\w/-])(?:cluster-portal|manage\.py) (?:--folder \S+ )?([a-z_]+)([^`<|&\n]*)")
OPTION = re.compile(r"(?<![\w-])--[a-z][a-z-]+")
CLASS = re.compile(r"\b[a-z_]+(?:\.[a-z_]+)+\.[A-Z]\w+")
# Placeholders, parts of names, and the words of other programs.
NOT_SETTINGS = {
    "ADDRESS",
    "COMPOSE_FILE",
    "CREATEDB",
    "PREVIOUS_COMMIT",
    "SECRET",
    "TMPDIR",
    "TOKEN",
}


def read_all(patterns):
    return "\n".join(path.read_text(encoding="utf-8") for pattern in patterns for path in ROOT.glob(pattern))


def read_variables():
    """The names that stand alone in a string of the code that reads the environment."""
    readers = ["cluster_portal/settings.py", "gunicorn.conf.py", "core/*.py", "ops/**/*.py", "deploy/*.py"]
    return set(re.findall(r'"([A-Z][A-Z0-9_]+)"', read_all(readers)))


def read_options(command):
    """A command's own options, and those that the package's program takes for all."""
    options = set(re.findall(r'add_argument\("(--[a-z-]+)', read_all(["cluster_portal/command.py"])))
    if command not in SERVERS:
        parser = load_command_class(get_commands()[command], command).create_parser("manage.py", command)
        options.update(OPTION.findall(parser.format_help()))
    return options


def test_documented_settings_are_read():
    named = set(SETTING.findall(read_all(USER_DOCS)))

    assert "SMS_GATEWAY" in named
    assert named - read_variables() == NOT_SETTINGS


def test_documented_command_lines_are_understood():
    lines = COMMAND_LINE.findall(read_all(USER_DOCS))

    assert lines
    for command, arguments in lines:
        assert command in {*get_commands(), *SERVERS}
        assert set(OPTION.findall(arguments)) <= read_options(command), command


def test_documented_options_exist():
    named = set(re.findall(r"`(--[a-z-]+)", read_all(USER_DOCS)))
    known = set(OPTION.findall(read_all(["deploy/*.sh"])))
    for command in get_commands():
        known |= read_options(command)

    assert "--no-input" in named
    assert named <= known


def test_documented_classes_can_be_imported():
    named = set(CLASS.findall(read_all(USER_DOCS)))

    assert {"post.gateways.Kavenegar", "post.gateways.Melipayamak", "post.channels.Refused"} <= named
    for name in named:
        assert isinstance(pkgutil.resolve_name(name), type)
