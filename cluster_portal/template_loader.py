"""Template loader that reads all templates at startup, so an upgrade in progress cannot mix two releases."""

import zlib
from pathlib import Path

from django.conf import settings
from django.contrib.staticfiles.storage import staticfiles_storage
from django.template import Origin
from django.template.loaders.filesystem import Loader
from django.utils.translation import gettext, override

SOURCES: dict[str, bytes] = {}  # of our templates by their path, packed


class KeptTemplates(Loader):
    """Our templates as they were when the portal began. Each is compiled for whoever first needs it: all of them would
    take a sixth of the memory.
    """

    def get_contents(self, origin: Origin) -> str:
        kept = SOURCES.get(str(origin.name))
        return super().get_contents(origin) if kept is None else zlib.decompress(kept).decode()


def read_all_files() -> None:
    """Templates, texts and names of static files, which are else read when the first visitor needs them.

    Over a slow line an upgrade takes many minutes between the new files and the new processes.
    """
    for language, _name in settings.LANGUAGES:
        with override(language):
            gettext("Home")
    getattr(staticfiles_storage, "hashed_files", None)
    files = (file for file in Path(settings.BASE_DIR, "templates").rglob("*.*") if file.is_file())
    SOURCES.update({str(file): zlib.compress(file.read_bytes()) for file in files})
