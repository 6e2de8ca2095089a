"""What a hosting platform gives: a read-only copy of the ZIP, a user, a disk and a TLS proxy."""

import asyncio
import os
import shutil
import socket
import ssl
import subprocess
import sys
import threading
import time
import zipfile
from contextlib import contextmanager, suppress
from pathlib import Path
from urllib.request import HTTPCookieProcessor, HTTPSHandler, ProxyHandler, build_opener

import psutil
from django.conf import settings

from core.ports import is_ready
from tests.support.http_user import HttpUser
from tests.support.live import free_port
from tests.support.tls import issue, write_pair

NOBODY = 65534
FORWARDED = b"\r\nX-Forwarded-For: 192.0.2.7\r\n"  # and no X-Forwarded-Proto, which some proxies leave out


def read_until(process, words):
    """Read its standard error up to the line with these words."""
    said = ""
    while words not in said:
        line = process.stderr.readline()
        assert line, f"It ended by itself:\n{said}"
        said += line


def web_server_of(host):
    commands = {child: child.as_dict(["cmdline"])["cmdline"] or [] for child in psutil.Process(host.pid).children()}
    return next(child for child, words in commands.items() if "serve_pages" in " ".join(words))


def begin_upload(line, headers):
    line.sendall(f"POST /members/register/ HTTP/1.1\r\nHost: localhost\r\n{headers}\r\n\r\n".encode())


def status_line(port, headers):
    """The answer to a POST's headers alone."""
    with socket.create_connection(("127.0.0.1", port), timeout=60) as line, line.makefile() as answer:
        begin_upload(line, headers)
        return answer.readline()


def make_zip(place, changes=None):
    """The guide's steps: the download, the platform's files beside manage.py, and that folder's contents zipped."""
    root = settings.BASE_DIR
    changes = changes or {}
    listing = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"]
    names = subprocess.run(listing, cwd=root, capture_output=True, text=True, check=True).stdout.split("\0")
    with zipfile.ZipFile(place, "w") as archive:
        for name in names:
            if (root / name).is_file() and name not in changes:
                archive.write(root / name, name)
        for file in filter(os.path.isfile, (root / "deploy/platform").iterdir()):
            archive.write(file, file.name)
        for name, text in changes.items():
            archive.writestr(name, text)
    return place


class Platform:
    """``folder`` must be readable by all. Only root can change the user; anybody else is unprivileged already."""

    def __init__(self, folder):
        self.code = folder / "app"
        self.disk = folder / "data"
        self.temporary = folder / "tmp"
        self.log = folder / "log"
        self.port = free_port()
        self.proxy = Proxy(folder / "tls", self.port)
        self.process = None
        self.user = {"user": NOBODY, "group": NOBODY, "extra_groups": []} if os.geteuid() == 0 else {}
        self.variables = {"PORTAL_FOLDER": str(self.disk), "TMPDIR": str(self.temporary), "WITHOUT_DISK": "1"}
        self.variables |= {"BIND": f"127.0.0.1:{self.port}", "SITE_URL": f"https://localhost:{self.proxy.port}"}
        for own in (self.disk, self.temporary):
            own.mkdir()
            if self.user:
                os.chown(own, NOBODY, NOBODY)

    def use_root(self):
        """As a platform that starts the image as it is, and mounts the disk for root only. Others cannot test that."""
        if self.user:
            self.user = {}
            os.chown(self.disk, 0, 0)
            self.disk.chmod(0o700)
            self.temporary.chmod(0o1777)

    def deploy(self, archive):
        self.remove_code()
        shutil.unpack_archive(archive, self.code)
        subprocess.run(["chmod", "-R", "a=rX", self.code], check=True)

    def remove_code(self):
        if self.code.exists():
            subprocess.run(["chmod", "-R", "u+w", self.code], check=True)
            shutil.rmtree(self.code)

    def options(self, **variables):
        path = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
        environment = {"PATH": path, "LANG": "C.UTF-8"} | self.variables | variables
        return {"cwd": self.code, "env": environment, "start_new_session": True} | self.user

    def start(self, **variables):
        """Returns whether the portal came up."""
        with self.log.open("w") as log:
            command = ["python3", "main.py"]
            self.process = subprocess.Popen(command, stdout=log, stderr=log, **self.options(**variables))
        while self.process.poll() is None:
            if is_ready(self.port):
                return True
            time.sleep(0.2)  # polling a process that starts: there is nothing to wait on
        return False

    def stop(self):
        self.process.terminate()
        return self.process.wait()

    def console(self, line, typed=""):
        done = subprocess.run(
            ["sh", "-c", line], input=typed, capture_output=True, text=True, check=False, **self.options()
        )
        assert done.returncode == 0, done.stdout + done.stderr

    def visitor(self):
        user = HttpUser(self.port)
        user.site = self.variables["SITE_URL"]
        user.opener = build_opener(ProxyHandler({}), HTTPCookieProcessor(), HTTPSHandler(context=self.proxy.trust))
        user.opener.addheaders.append(("Origin", user.site))
        return user


class Proxy:
    """Ends TLS and buffers nothing. It expects one request on each connection."""

    def __init__(self, folder, target):
        pair = issue("localhost")
        write_pair(folder, pair.pem(), pair.key())
        self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.tls.load_cert_chain(folder / "fullchain.pem", folder / "privkey.pem")
        self.trust = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self.trust.load_verify_locations(folder / "fullchain.pem")
        self.target = target
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port = self.listener.getsockname()[1]
        self.is_stopped = threading.Event()

    def connect(self):
        return self.trust.wrap_socket(socket.create_connection(("127.0.0.1", self.port)), server_hostname="localhost")

    @contextmanager
    def running(self):
        thread = threading.Thread(target=asyncio.run, args=[self.serve()])
        thread.start()
        try:
            yield
        finally:
            self.is_stopped.set()
            thread.join()

    async def serve(self):
        async with await asyncio.start_server(self.forward, sock=self.listener, ssl=self.tls):
            await asyncio.to_thread(self.is_stopped.wait)

    async def forward(self, reader, writer):
        try:
            first_line = await reader.readline()
            answers, requests = await asyncio.open_connection("127.0.0.1", self.target)
            requests.write(first_line.rstrip() + FORWARDED)
            await asyncio.gather(copy(reader, requests), copy(answers, writer))
        finally:
            writer.close()


async def copy(reader, writer):
    with suppress(OSError):
        while chunk := await reader.read(65536):
            writer.write(chunk)
            await writer.drain()
    writer.close()
