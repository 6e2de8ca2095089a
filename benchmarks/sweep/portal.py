"""A portal in a folder of its own, served by a child process that runs one checkout's code."""

import json
import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from secrets import token_hex
from tempfile import TemporaryDirectory
from typing import Any
from urllib.parse import urlsplit

import psycopg

BENCHMARKS = Path(__file__).resolve().parent.parent
# Nothing else of the caller's environment is passed on, so no real mail server or backup folder can be reached.
INHERITED = ["PATH", "HOME", "LANG", "TMPDIR"]
SETTINGS = {
    "DJANGO_SETTINGS_MODULE": "benchmarks.sweep.settings",
    "PLAIN_HTTP": "1",
    "SECRET_KEY": "a key of the benchmark only, which signs nothing that matters 0123456789",
    "SAMPLE_PASSWORD": "a password of the benchmark",
    "LOG_LEVEL": "ERROR",
}


class Portal:
    def __init__(self, process: subprocess.Popen[str]) -> None:
        self.process = process

    def call(self, function: str, *arguments: Any) -> Any:
        """Call a method of ``worker.Worker``. If it fails, the child prints why, and the sweep ends."""
        print(json.dumps([function, arguments]), file=self.process.stdin, flush=True)
        answer = self.process.stdout.readline()
        if not answer:
            sys.exit(f"The portal failed at {function}{arguments}.")
        return json.loads(answer)


def interpreter_of(checkout: Path) -> str:
    """An earlier release may need its own libraries."""
    installed = checkout / ".venv" / "bin" / "python"
    is_other = checkout != BENCHMARKS.parent
    return str(installed) if is_other and installed.exists() else sys.executable


@contextmanager
def opened(checkout: Path, folder: Path, *, is_demo: bool) -> Iterator[Portal]:
    """This sweep's code on that checkout's portal, which need not have a sweep."""
    (folder / "staticfiles").mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory() as first_path:
        Path(first_path, "benchmarks").symlink_to(BENCHMARKS)
        environment = {name: os.environ[name] for name in INHERITED if name in os.environ} | SETTINGS
        environment["PYTHONPATH"] = os.pathsep.join([first_path, str(checkout)])
        environment["PORTAL_FOLDER"] = str(folder)
        environment["DEMO"] = str(int(is_demo))
        command = [interpreter_of(checkout), "-m", "benchmarks.sweep.worker"]
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
        with subprocess.Popen(command, cwd=folder, env=environment, text=True, **pipes) as process:
            yield Portal(process)


@contextmanager
def opened_copy(checkout: Path, source: Path, *, is_demo: bool, server: str = "") -> Iterator[Portal]:
    """A copy that is thrown away. With ``server``, a PostgreSQL URL, its data is moved to a new database there."""
    with ExitStack() as stack:
        folder = Path(stack.enter_context(TemporaryDirectory(prefix="portal-sweep-")))
        shutil.copytree(source, folder, dirs_exist_ok=True)
        if server:
            url = stack.enter_context(new_database(server))
            with opened(checkout, folder, is_demo=is_demo) as portal:
                portal.call("move", url)
        yield stack.enter_context(opened(checkout, folder, is_demo=is_demo))


@contextmanager
def new_database(server: str) -> Iterator[str]:
    name = f"sweep_{token_hex(4)}"
    with psycopg.connect(server, autocommit=True) as connection:
        connection.execute(f"CREATE DATABASE {name}")
        try:
            yield urlsplit(server)._replace(path=f"/{name}").geturl()
        finally:
            connection.execute(f"DROP DATABASE {name} WITH (FORCE)")
