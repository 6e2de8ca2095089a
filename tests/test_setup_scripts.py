"""The scripts behind the Makefile on machines that lack programs or root, with a stub for each command."""

import shlex
import shutil
import subprocess
import sys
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
    assert databases_of(equipped, markers, "ordinary", "ci") == databases
    assert databases_of(equipped, markers, "release") == []
    assert databases_of(equipped, markers, "ordinary", "remaining") == databases


@pytest.mark.parametrize(
    ("markers", "databases"),
    [
        ("release", ["postgresql"]),
        ("release long", ["postgresql"]),
        ("release long sqlite", ["sqlite"]),
        ("release browser", ["sqlite"]),
        ("release long engines", ["sqlite", "postgresql"]),
    ],
)
def test_the_release_marker_moves_a_test_from_ci_to_the_release_tests(equipped, markers, databases):
    assert databases_of(equipped, markers, "ordinary", "ci") == []
    assert databases_of(equipped, markers, "release") == databases
    assert databases_of(equipped, markers, "remaining") == databases
    assert set(databases_of(equipped, markers, "extended", "postgresql")) >= set(databases)


@pytest.mark.parametrize("markers", ["", "long", "engines", "race", "nginx", "release", "release simulation"])
def test_release_command_completes_both_databases(equipped, markers):
    assert databases_of(equipped, markers, "ordinary", "extended", "postgresql") == ["sqlite", "postgresql"]


def test_the_smoke_test_collects_only_the_short_journeys(equipped):
    assert equipped.run("run_tests.sh", "smoke").returncode == 0

    (call,) = equipped.calls("python")
    assert call.endswith(f" -m {ORDINARY_TESTS} tests/journeys")
    assert equipped.calls("nginx.sh") == []


def databases_of(machine, markers, *names):
    """The databases on which these runs of the script select a test with these markers."""
    marked = defaultdict(bool, dict.fromkeys(markers.split(), True))
    (machine.folder / "calls").write_text("")
    assert machine.run("run_tests.sh", *names).returncode == 0

    runs = []
    for call in machine.calls("python"):
        database, other = ("postgresql", "sqlite") if "with_postgres" in call else ("sqlite", "postgresql")
        if eval(call.rpartition(" -m ")[2], {}, marked) and not marked[other]:  # noqa: S307  (our marker expression)
            runs.append(database)
    return runs


@pytest.mark.parametrize("creator", ["uv", "python3"])
def test_only_an_interrupted_first_install_starts_again(machine, creator):
    install = 'case "$*" in *"pip install"*) exit "${STATUS:-0}"; esac'
    machine.stub("python", install)
    machine.stub(f"bin/{creator}", f'{install}\ncase "$*" in *--clear*) cp python .venv/bin/python; esac')

    def environments_after(**environment):
        machine.run("install.sh", "requirements.txt", **environment)
        return sum("--clear" in call for call in machine.calls(creator))

    assert [environments_after(STATUS=status) for status in ("130", "0", "130", "0")] == [1, 2, 2, 2]


def stub_python(machine, name, version, build="cpython"):
    """It answers ``-c`` as that version and build would, and creates an environment with itself in it."""
    pretend = (
        f"import sys, sysconfig; sys.version_info = {version}; sys.modules['ensurepip'] = sys\n"
        f"sys.implementation.name = {build.replace('free-threaded', 'cpython')!r}\n"
        f"sysconfig.get_config_var = {{'Py_GIL_DISABLED': {build == 'free-threaded'}}}.get\n"
        "exec(sys.argv[1])"
    )
    check = shlex.join([sys.executable, "-c", pretend])
    body = f'case "$1 $2" in -c*) exec {check} "$2" ;; --v*) echo Python {version[0]}.{version[1]} ;; esac'
    machine.stub(f"bin/{name}", f'{body}\n[ "$2" != venv ] || cp "$0" .venv/bin/python')


@pytest.mark.parametrize("python", [((3, 14),), ((3, 16),), ((3, 15), "free-threaded"), ((3, 15), "pypy")], ids=str)
def test_a_python_without_wheels_is_not_used(machine, python):
    stub_python(machine, "python3", *python)
    refused = machine.run("install.sh", "requirements.txt")
    assert (refused.returncode, "Python 3.15" in refused.stderr) == (1, True)

    machine.stub("bin/uv", "exit 2")  # it cannot download one
    refused = machine.run("install.sh", "requirements.txt")
    assert (refused.returncode, "Python 3.15" in refused.stderr) == (1, True)

    machine.stub("bin/uv")
    assert machine.run("install.sh", "requirements.txt").returncode == 0
    assert "--python 3.15 .venv" in machine.calls("uv")[-2]

    stub_python(machine, "python", (3, 15))
    assert machine.run("install.sh", "requirements.txt").returncode == 0
    assert "--python python .venv" in machine.calls("uv")[-2]


def test_old_environment_is_replaced_only_with_a_supported_python(machine):
    stub_python(machine, "python3", (3, 11))
    environment = Path(shutil.copy(machine.folder / "bin/python3", machine.folder / ".venv/bin/python"))

    assert machine.run("install.sh", "requirements.txt").returncode == 1
    assert "Python 3.11" in environment.read_text()

    stub_python(machine, "python3.15", (3, 15))
    assert machine.run("install.sh", "requirements.txt").returncode == 0
    assert "Python 3.15" in environment.read_text()


def test_an_environment_that_somebody_made_with_a_newer_python_is_kept(machine):
    stub_python(machine, "python3", (3, 16))
    shutil.copy(machine.folder / "bin/python3", machine.folder / ".venv/bin/python")

    assert machine.run("install.sh", "requirements.txt").returncode == 0
    assert [call.split()[2:4] for call in machine.calls("python3") if " -m " in call] == [
        ["pip", "--version"],
        ["pip", "install"],
    ]


@pytest.mark.parametrize(
    ("system", "status", "advice"), [("MINGW64_NT x86_64", 1, "WSL"), ("Darwin x86_64", 0, "Rust")]
)
def test_the_install_says_what_other_systems_need(machine, system, status, advice):
    machine.stub("bin/uname", f"echo {system}")
    machine.stub("bin/uv")

    done = machine.run("install.sh", "requirements.txt")

    assert (done.returncode, advice in done.stderr) == (status, True)


@pytest.mark.parametrize("status", [0, 1])
def test_shellcheck_decides_the_lint(machine, status):
    machine.stub("bin/shellcheck", f"exit {status}")
    assert machine.run("lint_shell.sh").returncode == status
    assert "deploy/setup.sh" in machine.calls("shellcheck")[0]


def test_missing_shellcheck_fails_only_ci(machine):
    done = machine.run("lint_shell.sh")
    assert done.returncode == 0
    assert "NOT RUN" in done.stdout
    assert machine.run("lint_shell.sh", REQUIRE_ALL_TESTS="1").returncode == 1


def test_coverage_measures_every_package():
    tools = tomllib.loads((ROOT / "pyproject.toml").read_text())["tool"]

    assert set(tools["coverage"]["run"]["source"]) == set(tools["importlinter"]["root_packages"])
