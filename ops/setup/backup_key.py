"""Setup: give the backups a key that is on paper. None is made unseen, and none is replaced."""

from pathlib import Path

from django.utils.translation import gettext as _

from core.env_file import FALSE
from core.hosting import static_release
from ops.backups.encryption import SHORTEST_KEY, opens
from ops.backups.keys import is_same_key, make_key, standard_key
from ops.backups.paper import record_paper_check
from ops.backups.retention import backups_in, by_preference
from ops.backups.settings_file import resolve_key
from ops.setup import WRONG_ANSWER, Stop
from ops.setup.backup_copy import backup_folder, backup_folders
from ops.setup.prompts import Talk
from ops.setup.questions import QUESTIONS
from persian.digits import localised
from persian.text import plain

Settings = dict[str, str]
QUESTION = "backup_key"
KEY = "BACKUP_KEY"
DECLINED = "BACKUP_UNENCRYPTED"
DECLINE = "none"


def settle_key(talk: Talk, stored: Settings, known: Settings, *, is_new_folder: bool) -> Settings:
    """The settings to write. ``stored`` are those of the file, and ``known`` those that the portal will have."""
    if static_release():  # on a hosting platform, a stored key would outlive its variable
        return {}
    if stored.get(KEY):
        return {}
    if talk.given.get(QUESTION):
        return take_given_key(talk, known)
    if not known.get("BACKUP_COPY") or is_declined(known):
        return {}
    if talk.is_asking:
        return ask_new_key(talk, known)
    if is_new_folder:
        raise missing_key()
    return {}


def show_or_make_key(talk: Talk, stored: Settings, known: Settings) -> Settings:
    """For ``--existing key``, which also asks whoever has declined."""
    if key := resolve_key(known) or resolve_key(stored):
        talk.say(_("The backup key is below. Write it on paper, and keep that away from this computer and the drive."))
        show(talk, key)
        # A variable may be set for this command alone, and the next backup would then be plain.
        is_only_variable = talk.given.get(QUESTION) and not stored.get(KEY)
        return take_given_key(talk, known) if is_only_variable and not static_release() else {}
    if talk.given.get(QUESTION):
        return take_given_key(talk, known)
    if not talk.is_asking:
        raise missing_key()
    return ask_new_key(talk, known)


def is_declined(known: Settings) -> bool:
    return known.get(DECLINED, "").strip().lower() not in {"0", *FALSE}


def missing_key() -> Stop:
    words = _(
        "The copies need a key. Run setup without --no-input, or give it BACKUP_KEY with at least %(least)s "
        "characters, and write that on paper. Nothing was changed."
    )
    return Stop(words % {"least": localised(SHORTEST_KEY)}, WRONG_ANSWER)


def take_given_key(talk: Talk, known: Settings) -> Settings:
    """From the environment or the file of secrets."""
    given = talk.given[QUESTION]
    if given == DECLINE:
        return decline(talk)
    key = resolve_key(known | {KEY: given})
    if len(key) < SHORTEST_KEY:
        raise missing_key()
    talk.say(_("BACKUP_KEY will be stored in the settings. Write it on paper: no backup opens without it."))
    announce_deletion(talk, known)
    return {KEY: key, DECLINED: ""}


def ask_new_key(talk: Talk, known: Settings) -> Settings:
    """An interrupted setup shows the same key again, because it may be on paper already."""
    new = talk.earlier.get(QUESTION) or make_key()
    talk.draft.keep(QUESTION, new)
    sealed = newest_sealed(known)
    talk.say("")
    talk.say(
        _(
            "Backups will be encrypted with the key below. Write it on paper, and keep that away from this computer "
            "and the drive. If the computer is lost, nobody can restore a backup without it."
        )
    )
    announce_deletion(talk, known)
    if sealed:
        talk.say(_("Your earlier backups have another key. If you still have its paper, type that key instead."))
    while True:
        show(talk, new)
        typed = input(f"{QUESTIONS[QUESTION].text}: ")
        if is_declining(typed):
            return decline(talk)
        if is_same_key(typed, new) or (sealed and opens(sealed, typed)):
            break
        talk.say(f"  ✗ {_('That is not the key. Compare your paper with it, digit by digit.')}")
    key = standard_key(typed)
    record_paper_check(key, backup_folder(known))
    talk.say(f"  ✓ {_('The key on your paper is right.')}")
    return {KEY: key, DECLINED: ""}


def is_declining(typed: str) -> bool:
    return plain(typed).lower() == DECLINE


def newest_sealed(known: Settings) -> Path | None:
    backups = by_preference(backup for folder in backup_folders(known) for backup in backups_in(folder))
    return next((backup.place for backup in backups if backup.place.suffix == ".sealed"), None)


def decline(talk: Talk) -> Settings:
    talk.say(f"  {_('Backups will not be encrypted. Whoever has one can read all the data and passwords.')}")
    return {KEY: "", DECLINED: "1"}


def announce_deletion(talk: Talk, known: Settings) -> None:
    folder = known.get("BACKUP_COPY")
    if folder and any(backup.place.suffix == ".tar" for backup in backups_in(Path(folder))):
        words = _(
            "Once an encrypted copy has been read back, this portal’s unencrypted backups in %(folder)s are deleted. "
            "Those on this computer stay."
        )
        talk.say(words % {"folder": folder})


def show(talk: Talk, key: str) -> None:
    """On a line of its own, where no Persian text can reverse the order of its groups."""
    talk.say(f"\n    {key}\n")
