"""Template loader that reads all templates at startup, so an upgrade in progress cannot mix two releases."""

import zlib
from pathlib import Path

from django.conf import settings
from django.contrib.staticfiles.storage import staticfiles_storage
from django.template import Origin
from django.template.loaders.filesystem import Loader
from django.utils.translation import gettext, override

SOURCES: dict[str, bytes] = {}  # compressed template sources by path


class KeptTemplates(Loader):
    """Loads templates as they were at startup.

    They are compiled on first use, because compiling all would take a sixth of the memory.
    """

    def get_contents(self, origin: Origin) -> str:
        kept = SOURCES.get(str(origin.name))
        return super().get_contents(origin) if kept is None else zlib.decompress(kept).decode()


def read_all_files() -> None:
    """Preload templates, translations and the static files manifest.

    On a slow connection, an upgrade replaces the files many minutes before it restarts the processes.
    """
    for language, _name in settings.LANGUAGES:
        with override(language):
            gettext("Home")
    getattr(staticfiles_storage, "hashed_files", None)
    files = (file for file in Path(settings.BASE_DIR, "templates").rglob("*.*") if file.is_file())
    SOURCES.update({str(file): zlib.compress(file.read_bytes()) for file in files})
