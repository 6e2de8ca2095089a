"""``manage.py setup`` at a terminal, through a pipe, or in this process, before servers on this machine only."""

import os
import pty
import select
import subprocess
import sys
from pathlib import Path

from post.gateways import Kavenegar
from tests.support import clock

ROOT = Path(__file__).resolve().parents[2]
ANSWER_WITHIN = 120  # seconds; a busy machine starts Django slowly


class LocalKavenegar(Kavenegar):
    """Speaks as the gateway that ships, with the provider that a test has started."""

    address = os.environ.get("TEST_PROVIDER", "nowhere:")


def environment(folder, **more):
    """Nothing of this machine's settings; static files are not compressed."""
    return {
        "PATH": os.environ["PATH"],
        "HOME": str(folder),
        "PYTHONWARNINGS": "ignore",
        "ENV_FILE": str(folder / ".env"),
        "MEDIA_ROOT": str(folder / "media"),
        "STATIC_ROOT": str(folder / "static"),
        "BACKUP_ROOT": str(folder / "backups"),
        "DJANGO_SETTINGS_MODULE": "tests.live_settings",
        clock.OFFSET: os.environ[clock.OFFSET],
    } | more


def piped(folder, *words, answers=(), **more):
    return subprocess.run(
        [sys.executable, "manage.py", "setup", *words],
        cwd=ROOT,
        env=environment(folder, **more),
        input="".join(f"{answer}\n" for answer in answers),
        capture_output=True,
        text=True,
        timeout=600,
        check=False,
    )


# Makes standard input the controlling terminal, so that Ctrl-C arrives, and then becomes the command.
AT_TERMINAL = """
import os, signal, sys
os.login_tty(0)
signal.signal(signal.SIGINT, signal.SIG_DFL)
os.execv(sys.argv[1], sys.argv[1:])
"""


class Terminal:
    """The command at a terminal of its own: ``read_to`` a question, then ``type``."""

    def __init__(self, folder, *words, **more):
        self.ours, theirs = pty.openpty()
        self.shown = ""
        self.process = subprocess.Popen(
            [sys.executable, "-c", AT_TERMINAL, sys.executable, "manage.py", "setup", *words],
            cwd=ROOT,
            env=environment(folder, **more),
            stdin=theirs,
            stdout=theirs,
            stderr=theirs,
        )
        os.close(theirs)

    def __enter__(self):
        return self

    def __exit__(self, *_error):
        self.process.kill()
        self.process.wait()
        os.close(self.ours)

    def read_to(self, words, *, again=""):
        """What is shown from here up to these words. ``again`` is typed anew while nothing comes."""
        begin, silent = len(self.shown), 0
        while words not in self.shown[begin:]:
            wait = 3 if again else ANSWER_WITHIN
            ready, _, _ = select.select([self.ours], [], [], wait)
            silent = 0 if ready else silent + wait
            assert silent < ANSWER_WITHIN, f"{words!r} never came after: {self.shown[begin:]}"
            if not ready:
                self.type(again, end="")
                continue
            try:
                self.shown += os.read(self.ours, 4096).decode(errors="replace")
            except OSError:  # the other side has ended
                break
        assert words in self.shown[begin:], self.shown[begin:]
        return self.shown[begin:]

    def type(self, text, end="\n"):
        os.write(self.ours, f"{text}{end}".encode())
