"""The kit in a folder of its own: nginx, PostgreSQL, web and worker, started from the files that a machine gets.

``manage.py write_server_files --root FOLDER`` writes them; the lines of the units are followed here without systemd.
Everything listens on 127.0.0.1 at free ports and ends with this process, however it ends (``ProcessGroup``).
"""

import os
import secrets
import shlex
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from urllib.parse import quote

from demo import ProcessGroup
from nginx_main import write_main_config
from with_postgres import QUICK, server_user

ROOT = Path(__file__).resolve().parent.parent
HOST = "portal.example"
PASSWORD = secrets.token_urlsafe(16)
ADMINISTRATOR = "administrator@portal.example"
OPERATOR = "operator@portal.example"
START_WITHIN = 120  # seconds, on a machine that is busy with other things
MEDIA_BYTES = 64 * 1024 * 1024


class MachineError(Exception):
    """The kit could not start."""


class Machine:
    """``web``, ``worker``, ``nginx`` and ``database`` are processes; each may be stopped and started again."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        folder.chmod(0o755)  # the server of the database and nginx run as users of their own
        self.https, self.http, self.web_port, self.mail = (free_port() for _one in range(4))
        self.programs, self.nginx_program = (found_by(name) for name in ("postgres.sh", "nginx.sh"))
        self.environment = {
            "PATH": os.environ["PATH"],
            "LANG": "C.UTF-8",
            "PYTHONUNBUFFERED": "1",
            "ENV_FILE": str(folder / "env"),
            "BIND": f"127.0.0.1:{self.web_port}",
        }
        self.household = ProcessGroup(self.environment)
        self.media = folder / "media"
        self.has_small_disk = False

    def __enter__(self) -> Machine:
        """Start all services. On failure, stop those already started."""
        try:
            self.prepare()
            self.start_web()
            self.start_worker()
            self.start_nginx()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_error: object) -> None:
        self.household.end()
        if self.has_small_disk:
            subprocess.run(["umount", "--lazy", self.media], check=False)

    # The portal in its folder ------------------------------------------------------------------------------------
    def prepare(self) -> None:
        for name in ("run", "var/log/nginx", "var/cache", "var/www/html", "media", "static", "backups", "copy"):
            (self.folder / name).mkdir(parents=True)
        mount = ["mount", "-t", "tmpfs", "-o", f"size={MEDIA_BYTES},mode=755", "tmpfs", str(self.media)]
        self.has_small_disk = (
            os.geteuid() == 0 and subprocess.run(mount, capture_output=True, check=False).returncode == 0
        )
        self.make_database()
        self.write_settings()
        self.manage("prepare_database", "--verbosity", "0")
        self.manage("apply_roles", "--verbosity", "0")
        self.manage("collectstatic", "--noinput", "--verbosity", "0")
        self.manage("load_cluster", "samples/khuzestan/reported.toml", "--verbosity", "0")
        person = {"DJANGO_SUPERUSER_PASSWORD": PASSWORD, "DJANGO_SUPERUSER_FULL_NAME": "مدیر"}
        self.manage("createsuperuser", "--noinput", "--email", ADMINISTRATOR, "--verbosity", "0", **person)
        places = ["--root", str(self.folder), "--listen", "127.0.0.1", "--http-port", str(self.http)]
        self.manage("write_server_files", "--user", "nobody", *places)

    def write_settings(self) -> None:
        values = {
            "SECRET_KEY": secrets.token_urlsafe(50),
            "SITE_URL": f"https://{HOST}:{self.https}",
            "ALLOWED_HOSTS": HOST,
            "BEHIND_PROXY": "1",
            "STAFF_SECOND_FACTOR": "0",  # the check signs in by a password
            "DATABASE_URL": f"postgres://postgres@/postgres?host={quote(str(self.folder / 'database'))}",
            "EMAIL_URL": f"smtp://127.0.0.1:{self.mail}",
            "DEFAULT_FROM_EMAIL": f"portal@{HOST}",
            "SEND_TIMEOUT": "3",
            "MEDIA_ROOT": str(self.media),
            "STATIC_ROOT": str(self.folder / "static"),
            "BACKUP_ROOT": str(self.folder / "backups"),
            "BACKUP_COPY": str(self.folder / "copy"),
            "WATCH_EMAILS": OPERATOR,
        }
        (self.folder / "env").write_text("".join(f"{name}={value}\n" for name, value in values.items()))

    def manage(self, *words: str, **environment: str) -> None:
        self.run(sys.executable, "manage.py", *words, **environment)

    def run(self, *command: str | Path, **environment: str) -> None:
        done = subprocess.run(
            command, cwd=ROOT, env=self.environment | environment, capture_output=True, text=True, check=False
        )
        if done.returncode:
            raise MachineError(f"`{' '.join(map(str, command))}` failed:\n{done.stdout}{done.stderr}")

    # Processes -------------------------------------------------------------------
    def unit(self, name: str) -> subprocess.Popen:
        """The process that a unit describes, as far as that needs no systemd."""
        lines = (self.folder / f"etc/systemd/system/cluster-portal-{name}.service").read_text().splitlines()
        values = [line.split("=", 1) for line in lines if "=" in line and not line.startswith("#")]
        environment = dict(value.split("=", 1) for key, value in values if key == "Environment")
        (command,) = (value for key, value in values if key == "ExecStart")
        (folder,) = (value for key, value in values if key == "WorkingDirectory")
        environment = {"PATH": self.environment["PATH"], "LANG": "C.UTF-8"} | environment
        return self.started(name, *shlex.split(command), cwd=folder, env=environment)

    def started(self, name: str, *command: str, **otherwise: object) -> subprocess.Popen:
        with (self.folder / f"{name}.log").open("a") as log:
            return self.household.start(*command, stdout=log, stderr=log, **otherwise)

    def start_web(self) -> None:
        self.web = self.unit("web")
        self.wait_for("web", self.web, self.web_port)

    def start_worker(self) -> None:
        self.worker = self.unit("worker")

    def start_nginx(self) -> None:
        file = write_main_config(self.folder, worker_user="www-data")
        self.nginx = self.started("nginx", str(self.nginx_program), "-c", str(file))
        self.wait_for("nginx", self.nginx, self.https)

    def make_database(self) -> None:
        place = self.folder / "database"
        place.mkdir()
        self.as_server: dict[str, object] = {"cwd": place}
        if os.geteuid() == 0:  # PostgreSQL refuses root
            user = server_user()
            os.chown(place, user.pw_uid, user.pw_gid)
            self.as_server |= {"user": user.pw_uid, "group": user.pw_gid, "extra_groups": []}
        words = ["--username=postgres", "--auth=trust", "--encoding=UTF8", "--locale=C.UTF-8", "--no-sync"]
        command = [self.programs / "initdb", "-D", place / "data", *words]
        subprocess.run(command, check=True, stdout=subprocess.DEVNULL, **self.as_server)  # type: ignore[call-overload]
        with (place / "data" / "postgresql.auto.conf").open("a") as file:
            settings = QUICK | {"listen_addresses": "", "unix_socket_directories": str(place)}
            file.writelines(f"{name} = '{value}'\n" for name, value in settings.items())
        self.start_database()

    def start_database(self) -> None:
        place = self.folder / "database"
        self.database = self.started(
            "database", str(self.programs / "postgres"), "-D", str(place / "data"), **self.as_server
        )
        ready = [str(self.programs / "pg_isready"), "--quiet", "--host", str(place)]
        self.wait_until("database", self.database, lambda: subprocess.run(ready, check=False).returncode == 0)

    def stop(self, process: subprocess.Popen, number: int = signal.SIGTERM) -> None:
        process.send_signal(number)
        process.wait(timeout=30)

    # Waiting -----------------------------------------------------------------------------------------------------
    def wait_for(self, name: str, process: subprocess.Popen, port: int) -> None:
        def answers() -> bool:
            with suppress(OSError), socket.create_connection(("127.0.0.1", port), timeout=1):
                return True
            return False

        self.wait_until(name, process, answers)

    def wait_until(self, name: str, process: subprocess.Popen, ready: Callable[[], bool]) -> None:
        end = time.monotonic() + START_WITHIN
        while time.monotonic() < end and process.poll() is None:
            if ready():
                return
            time.sleep(0.05)
        raise MachineError(f"{name} did not start:\n{self.log(name)}")

    def log(self, name: str) -> str:
        return (self.folder / f"{name}.log").read_text(errors="replace")[-4000:]


def found_by(script: str) -> Path:
    """The path that a script beside this file prints, after it installed the program where it may."""
    found = subprocess.run([Path(__file__).with_name(script)], stdout=subprocess.PIPE, text=True, check=False)
    if found.returncode:
        raise MachineError(f"deploy/{script} found nothing. See its output above.")
    return Path(found.stdout.strip())


def free_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return int(probe.getsockname()[1])
