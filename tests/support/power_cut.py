"""A power cut for one folder, on an ext4 image of its own. It needs root and loop devices.

The image is copied while it is mounted, so the copy has only what reached the device. A drive's cache is not simulated.
"""

import os
import shutil
import subprocess
import tempfile
from contextlib import suppress

import psutil

SIZE = 400 * 1024 * 1024
OPTIONS = "loop,data=ordered,commit=600"  # no periodic commit may come to the program's aid


class UnavailableError(Exception):
    """This machine cannot mount an image."""


def run(*words):
    subprocess.run(words, check=True, capture_output=True, text=True)


def freeze(pid):
    """Stop the process and its descendants, parents first, so that none starts or writes anything more."""
    with suppress(psutil.NoSuchProcess):
        process = psutil.Process(pid)
        process.suspend()
        return [process, *(stopped for child in process.children() for stopped in freeze(child.pid))]
    return []


class Disk:
    """Work in ``folder``, inside a ``with`` block."""

    def __init__(self, home):
        self.image = home / "image"
        self.mount_point = home / "disk"
        self.folder = self.mount_point / "folder"

    def __enter__(self):
        if os.geteuid() != 0:
            raise UnavailableError("root")
        if not shutil.which("mkfs.ext4"):
            raise UnavailableError("mkfs.ext4")
        self.mount_point.mkdir()
        with self.image.open("wb") as file:
            file.truncate(SIZE)
        run("mkfs.ext4", "-q", "-b", "4096", "-E", "lazy_itable_init=0,lazy_journal_init=0", self.image)
        try:
            self.mount()
        except subprocess.CalledProcessError as error:
            raise UnavailableError(f"a loop device: {error.stderr.strip()}") from error
        self.folder.mkdir()
        run("sync", "--file-system", self.folder)
        return self

    def __exit__(self, *_error):
        run("umount", "--lazy", self.mount_point)

    def mount(self):
        run("mount", "--options", OPTIONS, self.image, self.mount_point)

    def cut(self, *pids):
        """End these processes and lose what was not synced. Its names survive, as they do after five seconds."""
        stopped = [process for pid in pids for process in freeze(pid)]
        with tempfile.NamedTemporaryFile(dir=self.mount_point) as file:
            os.fsync(file.fileno())  # commits the journal
        survivor = self.image.with_name("survivor")
        run("cp", "--sparse=always", self.image, survivor)
        for process in stopped:
            with suppress(psutil.NoSuchProcess):
                process.kill()
        run("umount", "--lazy", self.mount_point)  # dying processes still hold the old image
        survivor.replace(self.image)
        self.mount()
