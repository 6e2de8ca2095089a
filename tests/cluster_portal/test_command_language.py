"""Commands choose their language by one rule, and what they store or queue does not depend on it."""

import ast
import inspect
import os
import re
import subprocess
import sys
from contextlib import suppress

import pytest
from django.conf import settings
from django.contrib.auth.models import Group
from django.core.management import get_commands, load_command_class
from django.db import transaction
from django.utils import translation

from core.commands import TranslatedCommand
from core.terminal import VARIABLES
from ops.management.commands import grow, load_cluster, remove_sample
from ops.upgrade.pending_migrations import rooms
from tests.ops.loading import build_files
from tests.support.live import database_url

pytestmark = pytest.mark.django_db


@pytest.fixture
def run(monkeypatch, capsys):
    """Run a command as from a shell whose LANG is given; returns all that it printed."""
    monkeypatch.setattr("django.core.management.base.connections.close_all", lambda: None)  # the test's transaction
    for name in VARIABLES:
        monkeypatch.delenv(name, raising=False)

    def run(terminal, name, *words):
        monkeypatch.setenv("LANG", terminal)
        with suppress(SystemExit):
            load_command_class(get_commands()[name], name).run_from_argv(["manage.py", name, *words, "--skip-checks"])
        return "".join(capsys.readouterr())

    return run


def test_the_flag_wins_over_the_terminal_and_the_terminal_over_the_portal(run, case, settings, monkeypatch, cluster):
    """With a cluster, ``grow`` refuses before it loads the sample."""
    settings.DEMO = settings.DEBUG = False
    monkeypatch.setattr("builtins.input", lambda _question: "no")
    choices = [
        ("C.UTF-8", [], False),
        ("fa_IR.UTF-8", [], False),
        ("en_US.UTF-8", [], True),
        ("fa_IR.UTF-8", ["--language", "en"], True),
        ("en_US.UTF-8", ["--language", "fa"], False),
    ]
    for name in ("load_cluster", "remove_sample", "grow"):
        for terminal, flag, is_english in choices:
            with case(name=name, terminal=terminal, flag=flag):
                output = run(terminal, name, *flag)
                assert (output.startswith("CommandError: "), not re.search("[آ-ی]", output)) == (True, is_english)


@pytest.mark.parametrize(("terminal", "is_english"), [("en_US.UTF-8", True), ("fa_IR.UTF-8", False)])
def test_grow_translates_the_refusal_to_load_the_sample(run, settings, terminal, is_english):
    settings.DEMO = settings.DEBUG = False

    output = run(terminal, "grow")

    assert (output.startswith("CommandError: "), not re.search("[آ-ی]", output)) == (True, is_english)


def test_every_command_that_translates_follows_the_rule():
    """``setup`` asks for the language, and offers the one that the rule gives."""
    own = {name: load_command_class(app, name) for name, app in get_commands().items() if app in rooms()}

    def translates(command):
        nodes = ast.walk(ast.parse(inspect.getsource(inspect.getmodule(command))))
        return any("translation" in ast.unparse(node) for node in nodes if isinstance(node, ast.ImportFrom))

    others = [name for name, command in own.items() if not isinstance(command, TranslatedCommand)]
    assert [name for name in others if translates(own[name])] == ["setup"]


def test_a_cluster_is_stored_and_removed_in_the_language_of_the_portal(run, settings, monkeypatch, tmp_path):
    settings.DEMO = True
    path = build_files.folder(tmp_path / "cluster", sample=build_files.SMALL_SAMPLE)
    languages = []

    def note_language(module, name, work):
        def noting(*args, **kwargs):
            languages.append(translation.get_language())
            return work(*args, **kwargs)

        monkeypatch.setattr(module, name, noting)

    note_language(load_cluster, "load_cluster", load_cluster.load_cluster)
    note_language(grow, "grow", lambda _wanted: {})
    note_language(remove_sample, "remove_sample", remove_sample.remove_sample)

    assert "action plans" in run("en_US.UTF-8", "load_cluster", str(path), "--sample")
    assert run("en_US.UTF-8", "grow").startswith("Finished in ")
    assert run("en_US.UTF-8", "remove_sample", "--yes").startswith("Sample data removed: 2 plans")
    assert languages == ["fa", "fa", "fa"]


def test_work_that_is_repeated_for_its_error_message_stores_nothing():
    @transaction.atomic
    def refused_in_persian_only():
        Group.objects.create(name="repeated")
        if translation.get_language() == "fa":
            raise ValueError("refused")

    with translation.override("en"), pytest.raises(ValueError, match="refused"):
        TranslatedCommand().in_portal_language(refused_in_persian_only, ValueError)

    assert not Group.objects.filter(name="repeated").exists()


@pytest.mark.sqlite
@pytest.mark.parametrize(("terminal", "is_english"), [("en_US.UTF-8", True), ("C.UTF-8", False)])
def test_createsuperuser_follows_the_rule_too(tmp_path, terminal, is_english):
    words = ["createsuperuser", "--no-input", "--email", "no address", "--full_name", "x", "--skip-checks"]
    environment = {"PATH": os.environ["PATH"], "PORTAL_FOLDER": str(tmp_path), "DEBUG": "1", "LANG": terminal}
    environment |= {"DATABASE_URL": database_url()}

    done = subprocess.run(
        [sys.executable, settings.BASE_DIR / "manage.py", *words],
        env=environment,
        capture_output=True,
        text=True,
        check=False,
    )

    assert (done.stderr.startswith("CommandError: "), done.stderr.isascii()) == (True, is_english), done.stderr
