from typing import Any

from django.core.files.storage import Storage, default_storage
from django.core.management.base import BaseCommand, CommandError, CommandParser

from core.command_name import COMMAND
from filing.content import names_there
from filing.storage import FolderStorage


class Command(BaseCommand):
    help = "Copy the uploads from the MEDIA_ROOT folder to the storage in MEDIA_STORAGE_URL, or back."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("--back", action="store_true", help=("copy from the storage to the folder"))

    def handle(self, *args: Any, back: bool, **options: Any) -> None:
        """Skips existing files, so it can be rerun. Source files are never removed."""
        folder = FolderStorage()
        shared = default_storage
        if not hasattr(shared, "knock"):
            raise CommandError("Set MEDIA_STORAGE_URL first. The uploads are currently in the MEDIA_ROOT folder.")
        source, target = (shared, folder) if back else (folder, shared)
        try:
            copied, there = copy(source, target)
        except OSError as error:
            raise CommandError(f"{error}\nFiles copied so far are kept. Run this command again.") from error
        self.stdout.write(f"{copied} uploads copied, {there} already present. Now run: {COMMAND} check_files")


def copy(source: Storage, target: Storage) -> tuple[int, int]:
    """Return the numbers of copied and skipped files."""
    copied = there = 0
    for name in names_there(source):
        if target.exists(name):
            there += 1
            continue
        with source.open(name) as content:
            target.save(name, content)
        copied += 1
    return copied, there
