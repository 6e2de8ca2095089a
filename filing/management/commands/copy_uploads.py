from typing import Any

from django.core.files.storage import Storage, default_storage
from django.core.management.base import BaseCommand, CommandError, CommandParser

from core.command_name import COMMAND
from filing.content import names_there
from filing.storage import FolderStorage


class Command(BaseCommand):
    help = "Copy the uploads from the folder MEDIA_ROOT into the storage that MEDIA_STORAGE_URL names, or back."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("--back", action="store_true", help="from the storage into the folder")

    def handle(self, *args: Any, back: bool, **options: Any) -> None:
        """What is there already stays, so that it may be called again. Nothing is removed where it came from."""
        folder, shared = FolderStorage(), default_storage
        if not hasattr(shared, "knock"):
            raise CommandError("Set MEDIA_STORAGE_URL first; the uploads lie in the folder MEDIA_ROOT.")
        source, target = (shared, folder) if back else (folder, shared)
        try:
            copied, there = copy(source, target)
        except OSError as error:
            raise CommandError(f"{error}\nWhat was copied until now stays: call this again.") from error
        self.stdout.write(f"{copied} uploads copied, {there} were there already. Now call: {COMMAND} check_files")


def copy(source: Storage, target: Storage) -> tuple[int, int]:
    """How many were copied, and how many were there."""
    copied = there = 0
    for name in names_there(source):
        if target.exists(name):
            there += 1
            continue
        with source.open(name) as content:
            target.save(name, content)
        copied += 1
    return copied, there
