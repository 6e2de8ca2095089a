"""Which files a piece of code sends to the disk. ``tests/server/test_power_cut.py`` shows that this is enough."""

import os
from pathlib import Path

import psutil


def record_syncs(monkeypatch):
    """A list that gets the name of each synced file or folder, as it is at that moment."""
    synced = []
    opened = {}
    sync = os.fsync
    open_handle = os.open

    def note_open(path, *args, **options):
        handle = open_handle(path, *args, **options)
        opened[handle] = path
        return handle

    def note_sync(handle):
        files = {file.fd: file.path for file in psutil.Process().open_files()}  # which omits folders
        synced.append(Path(files.get(handle) or opened[handle]))
        sync(handle)

    monkeypatch.setattr(os, "open", note_open)
    monkeypatch.setattr(os, "fsync", note_sync)
    return synced
