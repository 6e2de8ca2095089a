"""Inspecting processes without assuming Linux."""

import resource
import sys

import psutil

MEGABYTE = 1024 * 1024


def children(pid):
    return [child.pid for child in psutil.Process(pid).children()]


def is_alive(pid):
    """Neither gone nor a zombie that waits for its parent."""
    try:
        return psutil.Process(pid).status() != psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return False


def peak_memory():
    """Of this process, in bytes. macOS reports bytes, and other systems kilobytes."""
    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss * (1 if sys.platform == "darwin" else 1024)
