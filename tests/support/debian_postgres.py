"""A PostgreSQL as Debian ships it, for tests that stop and start it. It refuses to run as root: ``postgres`` does."""

import os
import shutil
import signal
import subprocess
import tempfile
from functools import cache
from pathlib import Path

from tests.support.live import free_port
from tests.support.processes import children


@cache
def programs():
    """The folder of the server's programs."""
    script = Path(__file__).resolve().parents[2] / "deploy" / "postgres.sh"
    return Path(subprocess.run([script], stdout=subprocess.PIPE, text=True, check=True).stdout.strip())


class DebianPostgres:
    """One server on 127.0.0.1 with a folder of its own; ``with DebianPostgres() as server: server.stop()``."""

    def __enter__(self):
        self.folder, self.port = Path(tempfile.mkdtemp(prefix="portal-debian-")), free_port()
        self.url = f"postgres://postgres@127.0.0.1:{self.port}/postgres"
        if os.geteuid() == 0:
            shutil.chown(self.folder, "postgres")
        self.run("initdb", "--auth=trust", "--username=postgres", "--no-sync", "--encoding=UTF8")
        with (self.folder / "postgresql.conf").open("a") as settings:
            settings.write(f"port = {self.port}\nunix_socket_directories = ''\nfsync = off\n")
        self.start()
        return self

    def copy(self, source, *words):
        """Take the place of ``initdb``: the data of the server at ``source``, in a folder of its own."""
        self.folder, self.port = Path(tempfile.mkdtemp(prefix="portal-debian-")), free_port()
        if os.geteuid() == 0:
            shutil.chown(self.folder, "postgres")
        self.run("pg_basebackup", f"--dbname={source}", "--checkpoint=fast", "--no-sync", *words)
        return self

    def set(self, **values):
        """Settings from the next start on."""
        with (self.folder / "postgresql.auto.conf").open("a") as settings:
            settings.writelines(f"{name} = '{value}'\n" for name, value in values.items())

    def kill(self):
        """Every process at once and for good, as when the power fails."""
        first = int((self.folder / "postmaster.pid").read_text().split()[0])
        for process in [first, *children(first)]:
            os.kill(process, signal.SIGKILL)
        (self.folder / "postmaster.pid").unlink()

    def __exit__(self, *_error):
        self.stop()
        shutil.rmtree(self.folder)

    def start(self):
        """Nothing happens to a server that runs."""
        if not self.runs():
            self.run("pg_ctl", "start", "--wait", f"--log={self.folder / 'log'}")

    def stop(self):
        """At once, as when the machine fails. Nothing happens to a server that is stopped already."""
        if self.runs():
            self.run("pg_ctl", "stop", "--mode=immediate", "--wait")

    def runs(self):
        return (self.folder / "postmaster.pid").exists()

    def run(self, program, *words):
        command = [str(programs() / program), f"--pgdata={self.folder}", *words]
        if os.geteuid() == 0:  # PostgreSQL refuses root
            command = ["runuser", "-u", "postgres", "--", *command]
        subprocess.run(command, cwd="/", stdout=subprocess.DEVNULL, check=True, timeout=60)
