"""The manual's section “On an office computer”, command by command, with the installed package."""

import re
import shutil
import signal
import subprocess
import time
from contextlib import contextmanager

import pytest
from django.conf import settings

from deploy.demo import is_ready
from tests.support.backup_files import KEY, PERSIAN_KEY
from tests.support.http_user import HttpUser
from tests.support.live import free_port
from tests.support.manual import code_blocks
from tests.support.package import build, call, install, own_environment

EXAMPLE_FOLDER = "/media/office/USB/portal"
MOBILE = "09161234567"
PASSWORD = "three blue rivers"
INSTITUTION = "Work that must survive"


def commands_under(page, heading):
    return code_blocks(f"docs/operations/{page}", heading, "sh")


def test_persian_page_has_the_same_commands():
    english = commands_under("backups.md", "On an office computer")

    assert len(english) == 2
    assert commands_under("installation.fa.md", "روی رایانه دفتر") == english


class Computer:
    """A home folder with the package in ``~/my-cluster/.venv``, and the path at which it sees the drive."""

    def __init__(self, home, program, port):
        self.home = home
        self.program = program
        self.port = port
        self.folder = home / "my-cluster"
        self.drive = home / "USB" / "portal"
        self.log = home / "log"
        self.folder.mkdir(parents=True)
        (self.folder / ".venv").symlink_to(program.parent.parent)

    def run(self, *words, **environment):
        done = call(self.program, *words, folder=self.folder, PWD=str(self.folder), **environment)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout + done.stderr

    @contextmanager
    def following(self, commands, key):
        """Run the manual's lines, of which the last starts the portal. The package is installed already."""
        script = commands.replace(EXAMPLE_FOLDER, str(self.drive))
        script = script.replace("python3.15 -m venv .venv && ", "").replace('pip install "$clone"\n', "")
        script = script.replace("cluster-portal start\n", "exec cluster-portal start\n")
        with self.log.open("w") as log:
            process = subprocess.Popen(
                ["bash", "-e", "-c", script],
                cwd=self.home,
                env=own_environment(HOME=str(self.home), BACKUP_KEY=key),
                stdin=subprocess.PIPE,
                stdout=log,
                stderr=log,
            )
        try:
            process.stdin.write(b"en\n")  # setup asks for its language
            process.stdin.close()
            while not (is_ready(self.port) and (self.folder / "backups" / ".result-backup_copy").exists()):
                assert process.poll() is None, self.log.read_text()
                time.sleep(0.1)  # polling another process: there is nothing to wait on
            yield sign_in(self.port)
        finally:
            process.send_signal(signal.SIGINT)
            process.wait(timeout=60)

    def copies(self):
        return sorted(path.name for path in self.drive.glob("portal-*.sealed"))


def sign_in(port):
    clerk = HttpUser(port)
    clerk.open("/en/accounts/login/")
    clerk.submit(login=MOBILE, password=PASSWORD)
    return clerk


def text_of(clerk, path):
    clerk.open(path)
    return " ".join(clerk.page.text_content().split())


@pytest.mark.long
@pytest.mark.sqlite
def test_office_survives_the_loss_of_its_disk(tmp_path):
    add_copy, restore = commands_under("backups.md", "On an office computer")
    program = install(build(settings.BASE_DIR, "wheel", tmp_path / "wheel"), tmp_path / "installed")
    port = free_port()
    old = Computer(tmp_path / "old", program, port)
    answers = [f"--site=localhost:{port}", "--admin-name=Clerk", f"--admin={MOBILE}"]
    old.run("setup", "--no-input", *answers, "--cluster-name=Name", "--cluster-province=Yazd", ADMIN_PASSWORD=PASSWORD)
    old.drive.parent.mkdir()

    with old.following(add_copy, KEY) as clerk:
        clerk.open("/en/admin/council/institution/add/")
        clerk.page.xpath("//select[@name='kind']")[0].value = "other"
        clerk.submit(name=INSTITUTION)
    old.run("backup")
    copies = old.copies()
    assert len(copies) == 2

    new = Computer(tmp_path / "new", program, port)
    old.drive.parent.rename(new.drive.parent)
    shutil.rmtree(old.home)

    with new.following(restore.replace("FILE.sealed", copies[-1]), PERSIAN_KEY) as clerk:
        assert INSTITUTION in text_of(clerk, "/en/admin/council/institution/")
        assert "Second backup copy: Succeeded" in text_of(clerk, "/en/admin/watch/")
    assert new.copies()[:-1] == copies

    restored = new.log.read_text()
    upgraded = new.run("upgrade")
    for output in (restored, upgraded):
        assert "after stopping it if it still runs: cluster-portal start\n" in output
        assert re.findall(r"web and worker|503|security\.W\d+|WARNINGS", output) == []
