"""Run ``cmd`` on the Windows computer that ``deploy/with_wine.sh`` has built."""

import os
import pty
import re
import shutil
import subprocess
import sys
import termios
import threading
import time
from contextlib import suppress
from itertools import count
from pathlib import Path, PureWindowsPath

PREFIX = Path(os.environ["WINEPREFIX"])
DRIVE_C = PREFIX / "drive_c"
PROFILE = DRIVE_C / "users" / "Office clerk"
ESCAPES = re.compile(r"\x1b\[[?\d;]*[A-Za-z]|\r")
# A batch file, unlike a typed command, goes on after another batch file only with "call".
BATCH_FILES = re.compile(r"(^|&& )(?=py |\.venv\\Scripts\\activate|\"Start portal)", re.MULTILINE)
# Wine's cmd exits at Ctrl-C. The SIGHUP that follows would kill the programs before they stop by themselves.
AT_TERMINAL = """
import os, signal, sys
signal.signal(signal.SIGHUP, signal.SIG_IGN)
os.login_tty(0)
os.execvp(sys.argv[1], sys.argv[1:])
"""
# Stands in for the default browser, and notes the address that it was given.
BROWSER = """
import sys, threading
with open("C:/opened.txt", "a") as file:
    print(sys.argv[1], file=file)
threading.Event().wait()
"""
REGISTER_BROWSER = r'reg add HKCR\http\shell\open\command /ve /f /d "C:\Python\pythonw.exe C:\browser.py %%1"'
NUMBERS = count(1)
# For a mirror that has no Python 3.15 for Windows. 3.14 lacks lazy imports, and UTF-8 as the default.
IS_PYTHON_3_14 = os.environ["WINDOWS_PYTHON"] == "3.14"
LIKE_PYTHON_3_15 = {"PYTHONUTF8": "1", "PIP_IGNORE_REQUIRES_PYTHON": "1"}
LAZY = re.compile(r"^lazy (?=import |from )", re.MULTILINE)


def windows_path(path):
    return str(PureWindowsPath("C:/", path.relative_to(DRIVE_C)))


def copy_source(file, copy):
    copy.parent.mkdir(parents=True, exist_ok=True)
    shutil.copy(file, copy)
    if IS_PYTHON_3_14 and copy.suffix == ".py":
        copy.write_text(LAZY.sub("", copy.read_text()))


def environment():
    """Nothing of the tests' settings, and downloaded libraries in place of the package index."""
    kept = {name: value for name, value in os.environ.items() if name.startswith("WINE") or name in {"PATH", "HOME"}}
    if IS_PYTHON_3_14:
        kept |= LIKE_PYTHON_3_15
    return kept | {"LC_ALL": "C.UTF-8", "PIP_COMPILE": "0", "PIP_NO_INDEX": "1", "PIP_FIND_LINKS": r"C:\wheels"}


class Window:
    """A console that runs lines of ``cmd`` in a folder, up to the first that fails."""

    def __init__(self, commands, folder):
        script = DRIVE_C / f"window-{next(NUMBERS)}.cmd"
        lines = ["@echo off", f'set "USERPROFILE={windows_path(PROFILE)}"']
        for line in BATCH_FILES.sub(r"\1call ", commands).splitlines():
            lines += [line, 'if not "%errorlevel%"=="0" exit 1']
        script.write_text("\n".join([*lines, ""]), newline="\r\n")
        self.log = script.with_suffix(".log")
        self.log.write_bytes(b"")
        self.terminal, theirs = pty.openpty()
        termios.tcsetwinsize(theirs, (50, 400))  # so that no message is wrapped
        command = [sys.executable, "-c", AT_TERMINAL, "wine", "cmd", "/c", windows_path(script)]
        self.process = subprocess.Popen(command, cwd=folder, env=environment(), stdin=theirs)
        os.close(theirs)
        self.reader = threading.Thread(target=self.record, daemon=True)
        self.reader.start()

    def record(self):
        with self.log.open("ab", buffering=0) as log, suppress(OSError):  # raised when the console has closed
            while chunk := os.read(self.terminal, 4096):
                log.write(chunk)

    @property
    def text(self):
        """Wine draws spaces by moving the cursor."""
        spaced = re.sub(r"\x1b\[\d*C", " ", self.log.read_bytes().decode(errors="replace"))
        return ESCAPES.sub("", spaced)

    def wait_until(self, condition):
        while not condition():
            assert self.process.poll() is None or condition(), self.text
            time.sleep(0.2)  # polling another process: there is nothing to wait on

    def wait_for(self, words):
        self.wait_until(lambda: words in self.text)

    def type(self, keys):
        os.write(self.terminal, keys.encode())

    def finish(self):
        """Wait for the last command, and return its exit status."""
        status = self.process.wait()
        self.reader.join(2)  # a browser that stays open keeps the console
        return status

    def interrupt(self):
        self.type("\x03")
        self.finish()


def run(commands, folder, *, status=0):
    window = Window(commands, folder)
    assert window.finish() == status, window.text
    return window.text
