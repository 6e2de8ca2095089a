"""Setup: take lost settings from the newest backup.

A new SECRET_KEY would end second factors, links already sent and remembered payers.
"""

from pathlib import Path

from django.utils.translation import gettext as _

from core.env_file import values_in
from ops.backups import BackupError
from ops.backups.archive import settings_in
from ops.backups.encryption import fitting_spelling, opens
from ops.backups.paper import record_paper_check
from ops.backups.retention import backups_in, by_preference
from ops.backups.settings_file import resolve_key
from ops.setup.backup_copy import backup_folder
from ops.setup.backup_key import KEY, QUESTION, Settings, is_declining
from ops.setup.prompts import Talk


def recover_settings(talk: Talk, known: Settings) -> Settings:
    """Those that ``known`` lacks. An older backup is not used: its SECRET_KEY may have been replaced on purpose."""
    backups = [] if known.get("SECRET_KEY") else by_preference(backups_in(backup_folder(known)))
    if not backups:
        return {}
    file = backups[0].place
    key = find_key(talk, file, known) if file.suffix == ".sealed" else ""
    try:
        found = values_in(settings_in(file, key))
    except (BackupError, OSError):
        talk.say(_("The settings could not be read from %(file)s, so new ones will be made.") % {"file": file})
        return {}
    if not found.get("SECRET_KEY"):  # a developer's portal has none
        return {}
    talk.say(_("The settings are missing. Those in %(file)s will be used, unless you change them.") % {"file": file})
    if key:
        found[KEY] = key
    return {name: value for name, value in found.items() if not known.get(name)}


def find_key(talk: Talk, file: Path, known: Settings) -> str:
    """Empty if she has none that opens the file."""
    for key in (resolve_key(known), talk.given.get(QUESTION, "")):
        if key and opens(file, key):
            return key
    talk.say(
        _(
            "The settings are missing, and the newest backup has them, but it needs the backup key. Without that key "
            "the data stays, but authenticator apps and links already sent stop working."
        )
    )
    question = _("Type the key from your paper, or “none” if you have lost it")
    while talk.is_asking:
        typed = input(f"{question}: ")
        if is_declining(typed):
            break
        if key := fitting_spelling(file, typed):
            record_paper_check(key, file.parent)
            talk.say(f"  ✓ {_('The key on your paper is right.')}")
            return key
        talk.say(f"  ✗ {_('That key does not open the backup. Check what you typed.')}")
    return ""
