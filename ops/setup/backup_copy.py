"""Setup: ask an office for the folder of the backups' second copy, and test writing there."""

from collections.abc import Sequence
from pathlib import Path

from django.utils.translation import gettext as _

from core import system
from core.command_name import COMMAND
from core.hosting import is_hosted
from core.paths import data_folder
from ops.backups.folders import private_file
from ops.backups.lost_data import find_backup_with_data, restore_command
from ops.backups.retention import Backup
from ops.backups.second_copy import OWNER, is_claimed_by_another
from ops.backups.settings_file import resolve_key
from ops.hosting.restore_advice import restore_step
from ops.setup import Problem, bootstrap
from ops.setup.prompts import Talk

QUESTION = "backup_copy"


def ask_backup_copy(talk: Talk, known: dict[str, str], *, has_data: bool) -> dict[str, str]:
    """The setting to write; nothing if it stays as it is. A script that names no folder needs no drive plugged in."""
    present = known.get("BACKUP_COPY", "")
    if not talk.is_asking and QUESTION not in talk.given and talk.ask(QUESTION) == present:
        return {}
    backups = backup_folder(known)
    values = {}

    def attempt() -> str:
        folder = talk.ask(QUESTION)
        if not has_data and (advice := restore_advice([folder], known)):
            raise Problem(advice)
        result = try_folder(Path(folder), backups) if folder else _("You can set up a second copy later.")
        if folder or present:
            values["BACKUP_COPY"] = folder
        return result

    talk.until_it_works(attempt, [QUESTION], skip=_("skip this step"))
    return values


def backup_folder(known: dict[str, str]) -> Path:
    return data_folder() / (known.get("BACKUP_ROOT") or "backups")


def backup_folders(known: dict[str, str]) -> list[Path]:
    copy = known.get("BACKUP_COPY")
    return [backup_folder(known), *([Path(copy)] if copy else [])]


def restore_advice(folders: Sequence[str | Path], known: dict[str, str]) -> str:
    """For a database without data. Empty unless one of the folders has a backup with data."""
    backup = find_backup_with_data(folders, resolve_key(known))
    if backup is None:
        return ""
    words = _(
        "The database has no data, but %(folder)s has backups. For a new portal, use another folder. To get the data "
        "back, %(step)s"
    )
    step = restore_step(backup.place) if is_hosted() else describe_restore(backup, known)
    return words % {"folder": backup.place.parent, "step": step}


def describe_restore(backup: Backup, known: dict[str, str]) -> str:
    """On a new computer, the backup's own settings would name the drive as the lost computer knew it."""
    folder = backup.place.parent
    is_stored = folder == Path(known.get("BACKUP_COPY", "")) and "BACKUP_COPY" not in bootstrap.given
    if is_stored or folder == backup_folder(known):
        return _("run: %(command)s") % {"command": restore_command(backup)}
    restore = "restore --with-settings" if known.get("SECRET_KEY") else "restore"
    command = f"{COMMAND} {restore} {system.quote(str(backup.place))}"
    step = _("run: %(command)s") % {"command": system.with_variable("BACKUP_COPY", command, str(folder))}
    if not is_claimed_by_another(folder, backup_folder(known)):
        return step
    words = _("Then, if the old computer is out of use, let this one copy its backups there: %(command)s")
    return f"{step}\n{words % {'command': system.delete_command(folder / OWNER)}}"


def try_folder(folder: Path, backups: Path) -> str:
    """Write a test file there. Only the folder itself is created, so that a drive that is unplugged is noticed."""
    names = {"folder": folder, "mark": folder / OWNER}
    try:
        system.create_private_folder(folder)
        write_test_file(folder)
        is_claimed = is_claimed_by_another(folder, backups)
    except FileNotFoundError:
        text = _("%(folder)s was not found. Check that the drive is plugged in and that the path is right.")
        raise Problem(text % names) from None
    except OSError as error:
        text = _("Nothing can be written to %(folder)s: %(reason)s. Choose another folder.")
        raise Problem(text % (names | {"reason": error.strerror})) from None
    if is_claimed:
        text = _(
            "%(folder)s holds another portal’s backups. To continue with its data, stop here and restore its newest "
            "backup. Otherwise choose another folder, or delete %(mark)s if you have restored it already."
        )
        raise Problem(text % names)
    if folder.stat().st_dev == data_folder().stat().st_dev:
        text = _("Backups will be copied to %(folder)s, but it is on the portal’s own disk. Another drive is safer.")
        return text % names
    return _("Backups will be copied to %(folder)s.") % names


def write_test_file(folder: Path) -> None:
    """Without ``tempfile``, which on Windows keeps trying other names in a folder that it may not write to."""
    path = folder / ".write-test"
    try:
        with private_file(path) as file:
            file.write(b"test")
    finally:
        system.remove_file(path)
