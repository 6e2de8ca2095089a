"""An office's installed portal loses power just after each kind of write, and is started again."""

import os
import re
import subprocess
import time
from contextlib import ExitStack
from urllib.request import urlopen

import pytest
from django.conf import settings

from core.ports import is_ready
from tests.support import package
from tests.support.http_user import HttpUser
from tests.support.images import image
from tests.support.live import free_port
from tests.support.power_cut import Disk, UnavailableError

pytestmark = [pytest.mark.release, pytest.mark.sqlite]
CLERK = "clerk@cluster.example"
PASSWORD = "three blue rivers"
NEWS = "/en/admin/reports/newsitem/"


@pytest.fixture
def disk(tmp_path):
    with ExitStack() as stack:
        try:
            made = stack.enter_context(Disk(tmp_path))
        except UnavailableError as missing:
            pytest.skip(f"A power cut needs {missing}")
        yield made


class Office:
    def __init__(self, program, disk, log):
        self.program = program
        self.disk = disk
        self.log = log
        self.port = free_port()
        self.process = None

    def run(self, *words, **environment):
        done = package.call(self.program, *words, folder=self.disk.folder, **environment)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def cut_and_start(self):
        """Nothing was lost, so the start has nothing to repair or to say."""
        self.disk.cut(*([self.process.pid] if self.process else []))
        if self.process:
            self.process.wait()
        self.wait_until(lambda: not is_ready(self.port, "/healthz"))
        with self.log.open("w") as log:
            self.process = subprocess.Popen(
                [self.program, "start"], cwd=self.disk.folder, env=package.own_environment(), stdout=log, stderr=log
            )
        self.wait_until(lambda: is_ready(self.port) or self.process.poll() is not None)
        assert self.log.read_text().startswith("The portal is at"), self.log.read_text()
        assert self.process.poll() is None, self.log.read_text()

    def stop(self):
        if self.process:
            self.process.terminate()
            self.process.wait()
            self.process = None

    def wait_until(self, condition):
        while not condition():
            time.sleep(0.1)  # polling another process: there is nothing to wait on

    def get(self, path):
        with urlopen(f"http://localhost:{self.port}{path}", timeout=300) as response:
            return response.read()

    def sign_in(self):
        clerk = HttpUser(self.port)
        clerk.open("/en/accounts/login/")
        clerk.submit(login=CLERK, password=PASSWORD)
        return clerk

    def post_news(self, title):
        clerk = self.sign_in()
        clerk.open(f"{NEWS}add/")
        clerk.page.xpath("//textarea[@name='text']")[0].value = "We went."
        clerk.submit(title=title, photo_upload=image(), photo_description="Stand", is_published="on")

    def news(self):
        clerk = self.sign_in()
        clerk.open(NEWS)
        return clerk.page.text_content()


@pytest.fixture
def office(disk, tmp_path):
    wheel = package.build(settings.BASE_DIR, "wheel", tmp_path / "wheel")
    made = Office(package.install(wheel, tmp_path / "installed"), disk, tmp_path / "log")
    yield made
    made.stop()


def test_cut_loses_an_unsynced_file(disk):
    with (disk.folder / "synced").open("wb", buffering=0) as file:
        file.write(b"text")
        os.fsync(file.fileno())
    (disk.folder / "unsynced").write_bytes(b"text")

    disk.cut()

    assert (disk.folder / "synced").read_bytes() == b"text"
    assert (disk.folder / "unsynced").read_bytes() == b""


def test_portal_comes_back_after_each_cut(office, disk):
    cluster = ["--cluster=empty", "--cluster-name=خوشه کاشی", "--cluster-province=یزد"]
    administrator = ["--admin-name=مریم", f"--admin={CLERK}"]
    site = [f"--site=localhost:{office.port}", "--mail=none"]
    office.run("setup", "--no-input", *site, *administrator, *cluster, ADMIN_PASSWORD=PASSWORD)
    office.cut_and_start()
    style = re.search(r'href="(/static/css/site\.\w+\.css)"', office.get("/").decode())[1]
    assert b"Vazirmatn" in office.get(style)

    office.post_news("At the fair")
    office.cut_and_start()
    assert "At the fair" in office.news()
    assert "1 stored files are unchanged" in office.run("check_files")

    office.stop()
    usb = disk.mount_point / "usb"
    usb.mkdir()
    office.run("backup", BACKUP_COPY=str(usb))
    office.cut_and_start()
    (backup,) = usb.glob("portal-*")
    office.post_news("After the backup")
    office.stop()
    office.run("backup", BACKUP_COPY=str(usb))

    office.run("restore", backup)
    office.cut_and_start()
    assert "At the fair" in office.news()
    assert "After the backup" not in office.news()
