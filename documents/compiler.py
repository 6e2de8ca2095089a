"""The only entry point to Typst. A process needs the memory of one document, and only while it sets it."""

import ctypes
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager

from django.conf import settings
lazy import typst

FONTS = settings.BASE_DIR / "static" / "vendor" / "vazirmatn-33.0.3" / "ttf"
KEPT_RUNS = 11  # Typst retains the layouts of this many runs, for the whole process
one_at_a_time = threading.RLock()


@contextmanager
def typst_compiler() -> Iterator[typst.Compiler]:
    """A compiler with the portal's fonts. Other threads wait for the block to end, and its layouts are then freed."""
    with one_at_a_time:
        try:
            yield typst.Compiler(font_paths=[str(FONTS)], ignore_system_fonts=True)
        finally:
            forget_layouts()
            return_free_memory()


def forget_layouts() -> None:
    """A layout takes over 1 MB a page. The binding has no call to drop them, so empty runs push them out."""
    no_fonts = typst.Fonts(include_system_fonts=False, include_embedded_fonts=False)
    compiler = typst.Compiler(font_paths=no_fonts)
    for _run in range(KEPT_RUNS):
        compiler.compile(input=b"", format="svg")


def return_free_memory() -> None:
    """glibc would reserve the freed memory for the thread that used it. Other C libraries have no such call."""
    if sys.platform == "linux" and (trim := getattr(ctypes.CDLL(None), "malloc_trim", None)):
        trim(ctypes.c_size_t(0))
