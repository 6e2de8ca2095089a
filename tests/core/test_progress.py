"""A slow step shows that it is still running."""

import io
import threading

from core.progress import progress_dots


class Terminal(io.StringIO):
    def __init__(self):
        super().__init__()
        self.flushed = threading.Event()

    def flush(self):
        self.flushed.set()


def test_dots_appear_while_the_block_runs_and_stop_with_it():
    terminal, threads = Terminal(), set(threading.enumerate())

    with progress_dots(terminal, every=0.001):
        terminal.flushed.wait()

    assert set(terminal.getvalue()) == {"."}
    assert set(threading.enumerate()) <= threads
