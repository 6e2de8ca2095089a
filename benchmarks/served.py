"""Real servers for the benchmarks: gunicorn, and the kit's nginx before it; what they cost, told by the kernel."""

import http.client
import io
import os
import secrets
import shutil
import socket
import subprocess
import sys
import time
from pathlib import Path

from django.core.management import call_command

from deploy.nginx_main import write_main_config

ROOT = Path(__file__).resolve().parent.parent
HOST = "localhost"
BROWSER = {"Accept-Encoding": "gzip, deflate, br", "X-Forwarded-Proto": "https"}
START_WITHIN = 60
ANSWER_WITHIN = 600


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def with_descendants(pid: int) -> list[int]:
    children = Path(f"/proc/{pid}/task/{pid}/children").read_text().split()
    return [pid, *(found for child in children for found in with_descendants(int(child)))]


class Server:
    """A command that listens on ``port`` until the block ends."""

    def __init__(self, command, port, *, folder=ROOT, **environment):
        self.port = port
        self.process = subprocess.Popen(command, cwd=folder, env=os.environ | environment, stdout=subprocess.DEVNULL)

    def __enter__(self):
        deadline = time.monotonic() + START_WITHIN
        while time.monotonic() < deadline and self.process.poll() is None:
            try:
                socket.create_connection(("127.0.0.1", self.port)).close()
                return self
            except OSError:
                time.sleep(0.05)
        self.__exit__()
        sys.exit(f"This did not start: {self.process.args}")

    def __exit__(self, *_error):
        self.process.terminate()
        self.process.wait()

    def processes(self):
        return with_descendants(self.process.pid)

    def cpu(self):
        """Nanoseconds of processor time so far."""
        return sum(int(Path(f"/proc/{pid}/schedstat").read_text().split()[0]) for pid in self.processes())

    def memory(self):
        """Megabytes; what processes share counts once (PSS)."""
        rollups = [Path(f"/proc/{pid}/smaps_rollup").read_text().splitlines() for pid in self.processes()]
        return sum(int(line.split()[1]) for lines in rollups for line in lines if line.startswith("Pss:")) / 1000

    def ask(self, path, **headers):
        """(status, headers, body) over a connection of its own, as gunicorn's plain processes give it."""
        talk = http.client.HTTPConnection(HOST, self.port, timeout=ANSWER_WITHIN)
        try:
            talk.request(
                "GET", path, headers=BROWSER | {name.replace("_", "-"): value for name, value in headers.items()}
            )
            answer = talk.getresponse()
            return answer.status, answer.headers, answer.read()
        finally:
            talk.close()

    def cost(self, path, requests, **headers):
        """Milliseconds of processor time for one answer, once it was given before."""
        expected = self.ask(path, **headers)[0]
        before = self.cpu()
        for _request in range(requests):
            if self.ask(path, **headers)[0] != expected:
                sys.exit(f"{path} answered otherwise than before.")
        return (self.cpu() - before) / requests / 1e6


def hello(processes):
    """Bare Django behind the same server; in another folder, because gunicorn would read our file in this one."""
    port = free_port()
    command = [sys.executable, "-m", "gunicorn", "benchmarks.hello:application", "--preload", f"--workers={processes}"]
    command += [f"--bind=127.0.0.1:{port}", "--no-control-socket", "--log-level=warning"]
    return Server(command, port, folder="/", PYTHONPATH=str(ROOT))


class Kit:
    """The portal with its settings of production, and nginx with the portal's own file."""

    def __init__(self, folder):
        self.folder = folder
        self.port = free_port()
        self.https = free_port()
        self.static = folder / "static"
        self.environment = {
            "ENV_FILE": os.devnull,
            "DJANGO_SETTINGS_MODULE": "cluster_portal.settings",
            "DEBUG": "0",
            "DEMO": "0",
            "SECRET_KEY": secrets.token_urlsafe(50),
            "ALLOWED_HOSTS": HOST,
            "SITE_URL": f"https://{HOST}:{self.https}",
            "TRUSTED_PROXIES": "2",  # as behind a CDN: nginx then counts no address, and ours is one
            "STATIC_ROOT": str(self.static),
            "MEDIA_ROOT": str(folder / "media"),
            "BACKUP_ROOT": str(folder / "backups"),
            "BIND": f"127.0.0.1:{self.port}",
            "PORT": str(self.port),
            "PYTHONNODEBUGRANGES": "1",  # as in deploy/server/web.service
        }
        folder.chmod(0o755)
        for name in ("var/log/nginx", "var/cache"):
            (folder / name).mkdir(parents=True)
        self.manage("collectstatic", "--noinput", "--verbosity=0")
        self.manage(
            "write_server_files",
            f"--root={folder}",
            "--user=nobody",
            "--listen=127.0.0.1",
            f"--http-port={free_port()}",
        )

    def manage(self, *arguments):
        command = [sys.executable, "manage.py", *arguments]
        subprocess.run(command, cwd=ROOT, env=os.environ | self.environment, check=True, stdout=subprocess.DEVNULL)

    def web(self, processes):
        command = [sys.executable, "-m", "gunicorn", "-c", "gunicorn.conf.py"]
        return Server(command, self.port, **self.environment, WEB_CONCURRENCY=str(processes))

    def nginx(self):
        program = subprocess.run(
            [ROOT / "deploy/nginx.sh"], stdout=subprocess.PIPE, text=True, check=True
        ).stdout.strip()
        return Server([program, "-c", str(write_main_config(self.folder))], self.https)


def rush(url, seconds=2, connections=64):
    """Answers a second that wrk gets over so many connections; None where there is no wrk."""
    wrk = shutil.which("wrk")
    if wrk is None:
        return None
    headers = [part for name, value in BROWSER.items() for part in ("-H", f"{name}: {value}")]
    command = [wrk, "-t1", f"-c{connections}", f"-d{seconds}s", *headers, url]
    said = subprocess.run(command, capture_output=True, text=True, check=True).stdout
    if "Non-2xx" in said:
        sys.exit(f"{url} refused some:\n{said}")
    return float(next(line.split()[1] for line in said.splitlines() if line.startswith("Requests/sec")))


def load_sample():
    """The sample of Khuzestan in the database that the environment names."""
    call_command("prepare_database", verbosity=0)
    call_command("load_cluster", "samples/khuzestan/reported.toml", sample=True, verbosity=0, stdout=io.StringIO())
    call_command("apply_roles", verbosity=0)
