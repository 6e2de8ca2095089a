"""A child process for Windows, which has neither fork nor SIGTERM. Needs no settings.

Ctrl-C reaches every process of a console there, and a Python that is still loading prints a traceback. So the child
ignores the console's Ctrl-C from its creation, and its parent tells it when to stop.
"""

import ctypes
import multiprocessing
import pickle
import signal
import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from multiprocessing.context import SpawnProcess

import django

POLL_SECONDS = 0.2


class SpawnedProcess(SpawnProcess):
    """A new interpreter, which sets Django up before it imports ``target``."""

    def __init__(self, target: Callable[..., object], *args: object, daemon: bool) -> None:
        super().__init__(daemon=daemon)
        self.pickled_target = pickle.dumps(target)
        self.arguments = args
        # Setting an Event would block for ever if the child had been killed while it waited.
        self.stop_request = multiprocessing.get_context("spawn").Semaphore(0)

    def start(self) -> None:
        with ctrl_c_ignored():
            super().start()

    def terminate(self) -> None:
        """Raise SIGINT in the child, so that it can finish as it would after a SIGTERM."""
        self.stop_request.release()

    def join(self, timeout: float | None = None) -> None:
        """Without a timeout, a Ctrl-C ends the wait and is passed on to the child."""
        if timeout is not None:
            super().join(timeout)
            return
        try:
            while self.is_alive():
                super().join(POLL_SECONDS)  # Windows does not interrupt this wait
        except KeyboardInterrupt:
            self.terminate()
            raise

    def run(self) -> None:
        signal.signal(signal.SIGINT, signal.SIG_DFL)  # exit at once: there is nothing to finish yet
        threading.Thread(target=self.interrupt_on_request, daemon=True).start()
        django.setup()
        target = pickle.loads(self.pickled_target)  # noqa: S301  (written by the parent)
        with suppress(KeyboardInterrupt):  # the parent reports it
            signal.signal(signal.SIGINT, signal.default_int_handler)
            target(*self.arguments)
        signal.signal(signal.SIGINT, signal.SIG_IGN)  # it is ending anyway

    def interrupt_on_request(self) -> None:
        self.stop_request.acquire()
        signal.raise_signal(signal.SIGINT)


@contextmanager
def ctrl_c_ignored() -> Iterator[None]:
    """Processes that are created meanwhile inherit the setting."""
    is_child = multiprocessing.parent_process() is not None
    set_ctrl_c(is_ignored=True)
    try:
        yield
    finally:
        set_ctrl_c(is_ignored=is_child)


def set_ctrl_c(*, is_ignored: bool) -> None:
    if sys.platform == "win32":
        ctypes.windll.kernel32.SetConsoleCtrlHandler(None, is_ignored)
