"""The scripts behind the Makefile on machines that lack programs or root, with a stub for each command."""

import shutil
import subprocess
import tomllib
from collections import defaultdict
from pathlib import Path

import pytest

from manage import ORDINARY_TESTS

ROOT = Path(__file__).resolve().parent.parent
pytestmark = pytest.mark.sqlite  # no database is involved


class Machine:
    """A copy of the scripts, and a PATH that holds only stubs and a few shell tools."""

    def __init__(self, folder):
        self.folder = folder
        for name in ("bin", "deploy", ".venv/bin"):
            (folder / name).mkdir(parents=True)
        for script in ROOT.glob("deploy/*.sh"):
            shutil.copy(script, folder / "deploy")
        for name in ("cp", "date", "dirname", "env", "rm"):
            (folder / "bin" / name).symlink_to(shutil.which(name))
        (folder / "calls").touch()
        self.stub("bin/id", "echo 1000")
        self.stub("browser")
        self.stub("bin/apt-get", f'[ "$1" != install ] || cp {folder}/browser {folder}/bin/chromium')

    def stub(self, name, body=""):
        path = self.folder / name
        path.write_text(f'#!/bin/sh\necho "{path.name} $*" >>{self.folder}/calls\n{body}\n')
        path.chmod(0o755)

    def run(self, script, *arguments, **environment):
        return subprocess.run(
            [self.folder / "deploy" / script, *arguments],
            env={"PATH": str(self.folder / "bin")} | environment,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
        )

    def calls(self, program):
        return [line for line in (self.folder / "calls").read_text().splitlines() if line.startswith(f"{program} ")]


@pytest.fixture
def machine(tmp_path):
    return Machine(tmp_path)


@pytest.fixture
def equipped(machine):
    """A machine on which every program is found and pytest passes."""
    for name in ("deploy/chromium.sh", "deploy/nginx.sh", "deploy/postgres.sh", ".venv/bin/python"):
        machine.stub(name)
    return machine


@pytest.mark.parametrize(("user", "sudo_calls"), [(0, 0), (1000, 2)])
def test_chromium_is_installed_as_root_or_through_sudo(machine, user, sudo_calls):
    machine.stub("bin/id", f"echo {user}")
    machine.stub("bin/sudo", '[ "$1" = -n ] && shift && exec "$@"')

    assert machine.run("chromium.sh").stdout == f"{machine.folder}/bin/chromium\n"
    assert machine.calls("apt-get") == ["apt-get update -qq", "apt-get install -y -qq chromium-headless-shell"]
    assert len(machine.calls("sudo")) == sudo_calls


@pytest.mark.parametrize("has_refusing_sudo", [False, True])
def test_without_root_the_browser_is_playwrights(machine, has_refusing_sudo):
    if has_refusing_sudo:
        machine.stub("bin/sudo", "exit 1")
    machine.stub(".venv/bin/python", f'[ "$1" != -c ] || echo {machine.folder}/browser')

    assert machine.run("chromium.sh").stdout == f"{machine.folder}/browser\n"
    assert machine.calls("apt-get") == []


@pytest.mark.parametrize("failing", ["browser", ".venv/bin/python"])
def test_a_browser_that_cannot_be_downloaded_or_started_is_missing(machine, failing):
    machine.stub(".venv/bin/python", f'[ "$1" != -c ] || echo {machine.folder}/browser')
    machine.stub(failing, "exit 1")

    done = machine.run("chromium.sh")

    assert (done.returncode, done.stdout) == (1, "")
    assert "The browser tests need Chromium" in done.stderr


@pytest.mark.parametrize(
    ("script", "marker"), [("chromium.sh", "browser"), ("nginx.sh", "nginx"), ("postgres.sh", "system_postgresql")]
)
def test_tests_of_a_missing_program_are_left_out_and_named_but_ci_fails(equipped, script, marker):
    equipped.stub(f"deploy/{script}", "exit 1")

    done = equipped.run("run_tests.sh", "extended", "postgresql")

    assert (done.returncode, done.stdout.count("NOT RUN")) == (0, 1)
    assert f"NOT RUN: the tests marked '{marker}'" in done.stdout
    assert [call.endswith(f" and not {marker}") for call in equipped.calls("python")] == [True, True]
    assert equipped.run("run_tests.sh", "extended", REQUIRE_ALL_TESTS="1").returncode == 1


def test_a_failure_on_sqlite_fails_the_whole_and_postgresql_still_runs(equipped):
    equipped.stub(".venv/bin/python", '[ "$1" = deploy/with_postgres.py ]')

    done = equipped.run("run_tests.sh", "extended", "postgresql")

    assert done.returncode == 1
    assert "Extended tests on SQLite: FAILED" in done.stdout
    assert "All tests on PostgreSQL: passed" in done.stdout


def test_the_ordinary_tests_look_for_no_program_and_the_extended_ones_are_all_others(equipped):
    assert equipped.run("run_tests.sh", "ordinary").returncode == 0
    assert [equipped.calls(script) for script in ("chromium.sh", "nginx.sh", "postgres.sh")] == [[], [], []]

    equipped.run("run_tests.sh", "extended")

    ordinary, extended = (call.rpartition(" -m ")[2] for call in equipped.calls("python"))
    assert ordinary == f"not {extended}"
    assert ordinary == ORDINARY_TESTS


@pytest.mark.parametrize(
    ("markers", "databases"),
    [
        ("", ["sqlite"]),
        ("postgresql", ["postgresql"]),
        ("long", ["postgresql"]),
        ("simulation", ["postgresql"]),
        ("nginx", ["postgresql"]),
        ("system_postgresql", ["postgresql"]),
        ("long sqlite", ["sqlite"]),
        ("long browser", ["sqlite"]),
        ("engines", ["sqlite", "postgresql"]),
        ("long engines", ["sqlite", "postgresql"]),
        ("race", ["sqlite", "postgresql"]),
    ],
)
def test_ci_runs_each_test_once(equipped, markers, databases):
    marked = defaultdict(bool, dict.fromkeys(markers.split(), True))
    equipped.run("run_tests.sh", "ordinary", "remaining")

    runs = []
    for call in equipped.calls("python"):
        database, other = ("postgresql", "sqlite") if "with_postgres" in call else ("sqlite", "postgresql")
        if eval(call.rpartition(" -m ")[2], {}, marked) and not marked[other]:  # noqa: S307  (our marker expression)
            runs.append(database)

    assert runs == databases


@pytest.mark.parametrize("creator", ["uv", "python3"])
def test_only_an_interrupted_first_install_starts_again(machine, creator):
    install = 'case "$*" in *"pip install"*) exit "${STATUS:-0}"; esac'
    machine.stub("python", install)
    machine.stub(f"bin/{creator}", f'{install}\ncase "$*" in *--clear*) cp python .venv/bin/python; esac')

    def environments_after(**environment):
        machine.run("install.sh", "requirements.txt", **environment)
        return sum("--clear" in call for call in machine.calls(creator))

    assert [environments_after(STATUS=status) for status in ("130", "0", "130", "0")] == [1, 2, 2, 2]


@pytest.mark.parametrize(
    ("system", "status", "advice"), [("MINGW64_NT x86_64", 1, "WSL"), ("Darwin x86_64", 0, "Rust")]
)
def test_the_install_says_what_other_systems_need(machine, system, status, advice):
    machine.stub("bin/uname", f"echo {system}")
    machine.stub("bin/uv")

    done = machine.run("install.sh", "requirements.txt")

    assert (done.returncode, advice in done.stderr) == (status, True)


def test_coverage_measures_every_package():
    tools = tomllib.loads((ROOT / "pyproject.toml").read_text())["tool"]

    assert set(tools["coverage"]["run"]["source"]) == set(tools["importlinter"]["root_packages"])
