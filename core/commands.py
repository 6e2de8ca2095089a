"""The base of management commands that print translated text."""

from collections.abc import Callable
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandParser
from django.db import transaction
from django.utils import translation

from core.terminal import command_language


class TranslatedCommand(BaseCommand):
    """Runs in the operator's language: ``--language``, else ``command_language()``; from code, the active language.

    Whatever stores or queues something goes through ``in_portal_language()``, so that it does not depend on a terminal.
    """

    def create_parser(self, prog_name: str, subcommand: str, **kwargs: Any) -> CommandParser:
        parser = super().create_parser(prog_name, subcommand, **kwargs)
        parser.add_argument("--language", choices=["fa", "en"], help=("output language (default: the terminal's)"))
        return parser

    def run_from_argv(self, argv: list[str]) -> None:
        with translation.override(command_language()):
            super().run_from_argv(argv)

    def execute(self, *args: Any, **options: Any) -> str | None:
        with translation.override(options.get("language") or translation.get_language()):
            return super().execute(*args, **options)

    def in_portal_language[Result](self, work: Callable[[], Result], *refusals: type[Exception]) -> Result:
        """Work that raises one of ``refusals`` is repeated and rolled back, to raise it in the operator's language."""
        try:
            with translation.override(settings.LANGUAGE_CODE):
                return work()
        except refusals:
            if translation.get_language() != settings.LANGUAGE_CODE:
                with transaction.atomic():
                    work()
                    transaction.set_rollback(True)
            raise
