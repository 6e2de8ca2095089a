"""``deploy/install.sh`` with the real uv and pip, by the manual's steps for a machine without foreign traffic."""

import re
import shutil
import subprocess
import sys
import tarfile
import threading
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest
from django.conf import settings
from uv import find_uv_bin

from tests.support.manual import code_blocks
from tests.support.wheels import FOLDER_SETTINGS, INSTALLER, MIRROR_SETTINGS, write_wheel

pytestmark = pytest.mark.sqlite  # no database is involved
both_installers = pytest.mark.parametrize("has_uv", [True, False], ids=["uv", "pip"])
MANUAL = "docs/operations/installation.md"
PYTHON = Path(sys.executable).resolve()
TOOLS = ("dirname", "grep", "gzip", "install", "ln", "rm", "sh", "tar")


class Machine:
    """Its PATH has no Python and no uv until a test adds them. uv is offline and pip has only the test's source."""

    def __init__(self, folder):
        self.folder = folder
        self.programs = folder / "bin"
        self.programs.mkdir()
        for name in TOOLS:
            self.add(name, shutil.which(name))
        (folder / "deploy").mkdir()
        shutil.copy(settings.BASE_DIR / "deploy/install.sh", folder / "deploy")
        self.wheels = folder / "simple/portal-probe"
        (folder / "requirements.txt").write_text(write_wheel(self.wheels))
        self.pip_settings = folder / "pip.conf"
        self.pip_settings.write_text(FOLDER_SETTINGS.replace("/srv/wheels", str(self.wheels)))

    def add(self, name, program):
        (self.programs / name).symlink_to(program)

    def add_installers(self, *, has_uv):
        self.add("python3.15", PYTHON)
        if has_uv:
            self.add("uv", find_uv_bin())

    def run(self, script, **variables):
        environment = {"PATH": self.programs, "HOME": self.folder, "PIP_CONFIG_FILE": self.pip_settings}
        environment |= {"UV_OFFLINE": "1", "UV_NO_CONFIG": "1"} | variables
        environment = {name: str(value) for name, value in environment.items()}
        command = ["sh", "-ec", script]
        return subprocess.run(command, cwd=self.folder, env=environment, capture_output=True, text=True, check=False)

    def install(self, **variables):
        """Returns the name of the program that installed the library."""
        done = self.run("deploy/install.sh requirements.txt", **variables)
        assert done.returncode == 0, done.stderr
        [installer] = self.folder.glob(INSTALLER)
        return installer.read_text().strip()

    def install_by_uv(self):
        return self.install(PIP_CONFIG_FILE="/dev/null", UV_FIND_LINKS=self.wheels)

    def fail(self):
        done = self.run("deploy/install.sh requirements.txt")
        assert done.returncode == 1
        return done.stderr


@pytest.fixture
def machine(tmp_path):
    return Machine(tmp_path)


@pytest.fixture
def mirror(machine):
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=machine.folder)) as server:
        threading.Thread(target=server.serve_forever).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


def read_advice(error):
    """The manual's section that the error names."""
    heading, page = re.search(r'see "(.+)" in (\S+)\.$', error).groups()
    return (settings.BASE_DIR / page).read_text().partition(f"\n## {heading}\n")[2].partition("\n## ")[0]


@pytest.mark.long
@both_installers
def test_folder_is_used(machine, has_uv):
    machine.add_installers(has_uv=has_uv)

    assert machine.install() == "pip"


@pytest.mark.long
@both_installers
def test_mirror_is_used(machine, mirror, has_uv):
    machine.add_installers(has_uv=has_uv)
    machine.pip_settings.write_text(MIRROR_SETTINGS.replace("https://MIRROR", mirror))

    assert machine.install() == "pip"


@pytest.mark.long
def test_pip_variable_is_used(machine, mirror):
    machine.add_installers(has_uv=True)

    assert machine.install(PIP_CONFIG_FILE="/dev/null", PIP_INDEX_URL=f"{mirror}/simple") == "pip"


def test_uv_installs_without_a_source(machine):
    machine.add_installers(has_uv=True)

    assert machine.install_by_uv() == "uv"


@pytest.mark.long
def test_new_source_keeps_the_environment(machine):
    machine.add_installers(has_uv=True)
    machine.install_by_uv()

    assert machine.install() == "uv"


@pytest.mark.long
def test_changed_wheel_is_refused(machine):
    machine.add_installers(has_uv=True)
    [wheel] = machine.wheels.iterdir()
    wheel.write_bytes(wheel.read_bytes() + b"\0")

    error = machine.fail()

    assert "DO NOT MATCH THE HASHES" in error
    assert "/etc/pip.conf" in read_advice(error)


def test_offline_uv_points_to_sources(machine):
    machine.add_installers(has_uv=True)

    done = machine.run("deploy/install.sh requirements.txt", PIP_CONFIG_FILE="/dev/null")

    assert "/etc/pip.conf" in read_advice(done.stderr)


@both_installers
def test_missing_python_points_to_the_file(machine, has_uv):
    if has_uv:
        machine.add("uv", find_uv_bin())

    assert "install_only_stripped.tar.gz" in read_advice(machine.fail())


def test_missing_venv_points_to_the_file(machine):
    python = machine.programs / "python3.15"
    python.write_text('#!/bin/sh\ncase "$*" in *ensurepip* | *venv*) exit 1; esac\n')
    python.chmod(0o755)

    assert "install_only_stripped.tar.gz" in read_advice(machine.fail())


@pytest.mark.long
@both_installers
def test_python_from_one_file(machine, has_uv):
    """The archive has the real one's name and layout, and only a link to this Python in it."""
    name = re.search(r"`(cpython-\S+)`", (settings.BASE_DIR / MANUAL).read_text())[1]
    link = tarfile.TarInfo("python/bin/python3.15")
    link.type = tarfile.SYMTYPE
    link.linkname = str(PYTHON)
    with tarfile.open(machine.folder / name, "w:gz") as archive:
        archive.addfile(link)
    if has_uv:
        machine.add("uv", find_uv_bin())
    [commands] = code_blocks(MANUAL, "Installing Python", "sh")

    machine.run(commands.replace("/opt", f"{machine.folder}/opt").replace("/usr/local/bin", str(machine.programs)))

    assert machine.install() == "pip"


@pytest.mark.parametrize(
    ("english", "persian", "language"),
    [
        ("Installing Python", "نصب پایتون", "sh"),
        ("Installing without PyPI", "نصب بدون PyPI", "ini"),
        ("Installing without PyPI", "نصب بدون PyPI", "sh"),
    ],
    ids=["python", "settings", "download"],
)
def test_persian_commands_are_the_same(english, persian, language):
    blocks = code_blocks(MANUAL, english, language)

    assert blocks
    assert code_blocks("docs/operations/installation.fa.md", persian, language) == blocks
