"""Setup: take lost settings from the newest sound backup on this computer.

A new SECRET_KEY would end second factors, links already sent and remembered payers.
"""

from pathlib import Path

from django.utils.translation import gettext as _

from core.command_name import COMMAND
from core.env_file import values_in
from ops.backups import BackupError
from ops.backups.archive import verified_settings
from ops.backups.encryption import fitting_spelling, is_sealed, opens
from ops.backups.paper import record_paper_check
from ops.backups.retention import backups_in, by_preference
from ops.backups.settings_file import resolve_key
from ops.setup import WRONG_ANSWER, Stop
from ops.setup.backup_copy import backup_folder
from ops.setup.backup_key import KEY, QUESTION, Settings, is_declining
from ops.setup.prompts import Talk
from persian.jalali import format_moment


def recover_settings(talk: Talk, known: Settings) -> Settings:
    """Empty if they are not lost, or cannot be had.

    The search ends at a backup whose key is lost, because an older one may hold keys that were replaced on purpose.
    """
    if known.get("SECRET_KEY"):
        return {}
    key = talk.given.get(QUESTION) or resolve_key(known)
    for backup in by_preference(backups_in(backup_folder(known))):
        file = backup.place
        try:
            is_locked = needs_key(file)
            if is_locked and not opens(file, key):
                key = ask_paper(talk, file, key)
            if is_locked and not key:
                return {}
            found = values_in(verified_settings(file, key))
        except BackupError, OSError:
            talk.say(_("%(file)s cannot be read, and is skipped.") % {"file": file})
            continue
        if not found.get("SECRET_KEY"):  # a developer's portal has none
            return {}
        talk.say(_("The settings are missing. Those in %(file)s will be used.") % {"file": file})
        words = _("They are the settings of %(moment)s. Repeat any later change with: %(command)s")
        talk.say(words % {"moment": format_moment(backup.time), "command": f"{COMMAND} setup --existing change"})
        return found | {KEY: key} if is_locked else found
    return {}


def needs_key(file: Path) -> bool:
    with file.open("rb") as content:
        return is_sealed(content)


def ask_paper(talk: Talk, file: Path, tried: str) -> str:
    """The key that opens the file; empty if its paper is lost. A script's mistyped key must not become the new one."""
    if not talk.is_asking:
        if tried and not is_declining(tried):
            words = _(
                "BACKUP_KEY does not open %(file)s, which has the missing settings. Correct it, or set it to none if "
                "the key is lost. Nothing was changed."
            )
            raise Stop(words % {"file": file}, WRONG_ANSWER)
        return ""
    talk.say(_("The settings are missing. The backup key is needed to read them from %(file)s.") % {"file": file})
    question = _("Type the key from your paper, or “none” if you have lost it")
    while not is_declining(typed := input(f"{question}: ")):
        if key := fitting_spelling(file, typed):
            record_paper_check(key, file.parent)
            talk.say(f"  ✓ {_('The key on your paper is right.')}")
            return key
        talk.say(f"  ✗ {_('That key does not open the backup. Check what you typed.')}")
    return ""


def announce_new_secret(talk: Talk) -> None:
    """For a database with data. She may know of a backup elsewhere."""
    words = _(
        "This database’s settings were not found. New ones keep the data, but authenticator apps and links already "
        "sent stop working. If you have a backup that you can open, stop with Ctrl-C and run: %(command)s"
    )
    talk.say(words % {"command": f"{COMMAND} restore --only-settings FILE"})
