"""``manage.py setup``: the first-run setup wizard."""

import json
import sys
from argparse import SUPPRESS, ArgumentParser, RawDescriptionHelpFormatter
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand
from django.utils import translation

from core import system
from core.terminal import command_language
from ops.backups.settings_file import values_in
from ops.setup import INTERRUPTED, WRONG_ANSWER, Stop, bootstrap
from ops.setup.finish import finish
from ops.setup.questions import QUESTIONS, SECRETS
from ops.setup.wizard import go_through

LANGUAGES = {"1": "fa", "۱": "fa", "fa": "fa", "2": "en", "۲": "en", "en": "en"}
EPILOG = f"""\
Secrets have no flags, because other users of the machine could read them. They are read from the environment, or
from the file given with --secrets, as NAME=value lines: {", ".join(SECRETS)}.

Exit status: 0 success, 2 an answer is missing or invalid, 3 the database, mail server, SMS or backup folder is not
working (in both cases no setting was changed), 4 the settings were saved but a later step failed, 130 interrupted.
Answers are saved until setup finishes, and offered as defaults when you run the command again.
"""


class Command(BaseCommand):
    help = "Set up the portal: settings, database, email, SMS, first administrator and cluster. Each answer is tested."
    requires_system_checks = ()

    def create_parser(self, prog_name: str, subcommand: str, **kwargs: Any) -> Any:
        return super().create_parser(
            prog_name, subcommand, epilog=EPILOG, formatter_class=RawDescriptionHelpFormatter, **kwargs
        )

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument(
            "--no-input", action="store_true", help=("do not prompt; use flags, earlier answers and defaults")
        )
        parser.add_argument("--language", choices=["fa", "en"], help=("language of the prompts"))
        parser.add_argument("--secrets", type=Path, metavar="FILE", help="lines NAME=value, see below")
        with translation.override("en"):
            for name, question in QUESTIONS.items():
                if not question.variable:
                    choices = f" ({', '.join(question.choices)})" if question.choices else ""
                    words = f"{question.text}{choices}".replace("%", "%%")
                    parser.add_argument(f"--{name.replace('_', '-')}", dest=name, metavar="ANSWER", help=words)
        parser.add_argument(bootstrap.FINISH, action="store_true", help=SUPPRESS)

    def handle(self, *args: Any, **options: Any) -> None:
        if options["finish"]:
            told = json.load(sys.stdin)
            with translation.override(told["language"]):
                finish(told, self.say)
            return
        given = {name: options[name] for name in QUESTIONS if options.get(name) is not None}
        try:
            given |= secrets_given(options["secrets"])
            language = options["language"] or chosen_language(is_asking=not options["no_input"])
            with translation.override(language):
                go_through(given, is_asking=not options["no_input"], say=self.say)
        except Stop as stop:
            self.stderr.write(str(stop))
            sys.exit(stop.code)

    def say(self, line: str) -> None:
        self.stdout.write(line)
        self.stdout.flush()


def secrets_given(file: Path | None) -> dict[str, str]:
    """From the file, else from the environment."""
    try:
        listed = values_in(file.read_text(encoding="utf-8")) if file else {}
    except OSError as error:
        raise Stop(f"--secrets: {error}", WRONG_ANSWER) from None
    found = bootstrap.environment() | listed
    return {name: found[variable] for variable, name in SECRETS.items() if variable in found}


def chosen_language(*, is_asking: bool) -> str:
    """Ask in both languages, since the operator's is not known yet."""
    default = command_language()
    while is_asking and system.shows_persian():
        try:
            typed = (
                input(f"زبان / Language:  1) فارسی  2) English [{'1' if default == 'fa' else '2'}]: ").strip().lower()
            )
        except EOFError, KeyboardInterrupt:
            raise Stop("", INTERRUPTED) from None
        if not typed or typed in LANGUAGES:
            return LANGUAGES.get(typed, default)
    return default
