"""Progress output for slow steps of commands, such as migrating an empty database."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from typing import TextIO


@contextmanager
def progress_dots(stream: TextIO, every: float = 3) -> Iterator[None]:
    """Print a dot every few seconds while the block runs."""
    finished = threading.Event()

    def print_dots() -> None:
        while not finished.wait(every):
            print(".", end="", file=stream, flush=True)

    thread = threading.Thread(target=print_dots, daemon=True)
    thread.start()
    try:
        yield
    finally:
        finished.set()
        thread.join()
