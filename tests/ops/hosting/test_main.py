"""``deploy/platform/main.py`` with a stub for the portal: the Python, the user and the disk."""

import ast
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import pytest
from django.conf import settings

pytestmark = pytest.mark.sqlite  # no database is involved
needs_root = pytest.mark.skipif(os.geteuid() != 0, reason="Only root can change a file's owner or its own user.")
MAIN = settings.BASE_DIR / "deploy/platform/main.py"
PYTHON = Path(sys.executable).resolve()
PORTAL = (1000, 1000)
ROOT = (0, 0)
OTHER_USER = os.geteuid() or 65534
AS_OTHER_USER = {} if os.geteuid() else {"user": OTHER_USER, "group": OTHER_USER, "extra_groups": []}
STUB = """
import os, sys

def main():
    ids = {"users": os.getresuid(), "groups": os.getresgid(), "more_groups": os.getgroups()}
    print(ids | {"home": os.environ["HOME"], "words": sys.argv[1:]})
"""


@pytest.fixture
def top():
    """Other users cannot enter pytest's own folders."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name).resolve()
        (folder / "app/cluster_portal").mkdir(parents=True)
        (folder / "app/cluster_portal/command.py").write_text(STUB)
        (folder / "app/manage.py").touch()
        shutil.copy(MAIN, folder / "app")
        subprocess.run(["chmod", "-R", "a+rX", folder], check=True)
        yield folder


@pytest.fixture
def data(top):
    folder = top / "data"
    folder.mkdir(mode=0o700)
    return folder


def run_main(top, *words, python=(PYTHON,), folder="data", **options):
    environment = {"PORTAL_FOLDER": str(top / folder), "HOME": "/root"}
    command = [*python, top / "app/main.py", *words]
    return subprocess.run(command, env=environment, capture_output=True, text=True, check=False, **options)


def python_after(statement):
    """A Python that runs this statement, and then its script."""
    script = "del sys.argv[0]; runpy.run_path(sys.argv[0], run_name='__main__')"
    return [PYTHON, "-c", f"import os, runpy, sys; {statement}; {script}"]


def read_report(done):
    assert done.returncode == 0, done.stderr
    return ast.literal_eval(done.stdout)


def read_owner(path):
    return path.lstat().st_uid, path.lstat().st_gid


def find_old_python():
    """The system's own if it is older, as Debian's is; otherwise this one with an older number."""
    system = Path("/usr/bin/python3")
    check = [system, "-c", "import sys; sys.exit(sys.version_info >= (3, 15))"]
    is_older = system.exists() and subprocess.run(check, check=False).returncode == 0
    return [system] if is_older else python_after("sys.version_info = (3, 13, 0)")


def test_old_grammar_reads_it():
    assert ast.parse(MAIN.read_bytes(), feature_version=(3, 7)).body


def test_old_python_is_named(top, data):
    owner = read_owner(data)

    done = run_main(top, python=find_old_python())

    assert done.returncode == 1
    assert done.stderr.startswith("The portal cannot start: it needs Python 3.15, and this app has 3.")
    assert read_owner(data) == owner


def test_old_python_points_to_the_manual(top):
    heading = run_main(top, python=find_old_python()).stderr.split('"')[1]

    assert f"\n## {heading}\n" in (settings.BASE_DIR / "docs/operations/hosting.md").read_text()


def test_image_starts_as_root():
    lines = MAIN.with_name("Dockerfile").read_text().splitlines()

    assert [line for line in lines if line.startswith(("USER", "CMD"))] == ['CMD ["python3", "main.py"]']


@needs_root
@pytest.mark.parametrize("words", [[], ["backup"]])
def test_root_is_dropped(top, data, words):
    report = read_report(run_main(top, *words, extra_groups=[0, 4]))

    assert report == {
        "users": (1000, 1000, 1000),
        "groups": (1000, 1000, 1000),
        "more_groups": [],
        "home": "/home/portal",
        "words": words or ["host"],
    }


@needs_root
@pytest.mark.parametrize("words", [[], ["backup"]])
def test_root_gives_the_disk(top, data, words):
    (data / "media/files").mkdir(parents=True, mode=0o700)
    (data / "media/files/photo").touch(mode=0o600)
    (data / ".env").touch(mode=0o600)
    os.chown(data / "media", *PORTAL)
    os.chown(data / ".env", 33, 33)

    read_report(run_main(top, *words))

    assert {read_owner(path) for path in (data, *data.rglob("*"))} == {PORTAL}


@needs_root
def test_links_are_not_followed(top, data):
    outside = top / "outside"
    outside.mkdir()
    (outside / "file").touch()
    (data / "to-folder").symlink_to(outside)
    (data / "to-file").symlink_to(outside / "file")
    (data / "to-nothing").symlink_to(top / "nothing")

    read_report(run_main(top))

    assert read_owner(outside) == ROOT
    assert read_owner(outside / "file") == ROOT
    assert {read_owner(link) for link in data.iterdir()} == {PORTAL}


@needs_root
def test_linked_disk_is_given(top, data):
    (top / "link").symlink_to(data)

    read_report(run_main(top, folder="link"))

    assert read_owner(data) == PORTAL


@needs_root
@pytest.mark.parametrize("folder", [".", "app", "app/cluster_portal"])
def test_program_is_never_given(top, folder):
    done = run_main(top, folder=folder)

    assert "overlaps the program" in done.stderr
    assert {read_owner(path) for path in top.rglob("*")} == {ROOT}


@needs_root
def test_python_is_never_given(top, data):
    done = run_main(top, python=python_after(f"sys.base_prefix = '{data}/python'"))

    assert "overlaps the program or its Python" in done.stderr
    assert read_owner(data) == ROOT


@needs_root
def test_missing_disk_is_left_to_the_portal(top):
    assert read_report(run_main(top))["users"] == (1000, 1000, 1000)


@needs_root
def test_disk_that_refuses_root_is_named(top, data):
    done = run_main(top, python=["setpriv", "--bounding-set=-chown", "--inh-caps=-chown", PYTHON])

    assert done.stderr.startswith(f"The portal's user, number 1000, may not write to {data}. ")


@needs_root
def test_root_that_must_stay_is_refused(top, data):
    done = run_main(top, python=["setpriv", "--bounding-set=-setuid", "--inh-caps=-setuid", PYTHON])

    assert done.returncode == 1
    assert done.stderr.endswith("Set the app's user to 1000.\n")


def test_other_user_stays(top, data):
    data.chmod(0o777)
    (data / "lost+found").mkdir(mode=0o500)

    assert read_report(run_main(top, **AS_OTHER_USER))["users"][0] == OTHER_USER


@pytest.mark.parametrize("mode", [0o000, 0o555, 0o666])
@pytest.mark.parametrize("words", [[], ["backup"]])
def test_closed_disk_is_named(top, data, mode, words):
    data.chmod(mode)

    done = run_main(top, *words, **AS_OTHER_USER)

    assert done.returncode == 1
    assert done.stderr.startswith(f"The portal's user, number {OTHER_USER}, may not write to {data}. ")


def test_closed_database_is_named(top, data):
    data.chmod(0o777)
    (data / "db.sqlite3").touch(mode=0o444)

    assert f"may not write to {data}/db.sqlite3. " in run_main(top, **AS_OTHER_USER).stderr


def test_folder_option_is_checked(top, data):
    data.chmod(0o777)
    (top / "closed").mkdir(mode=0o000)

    done = run_main(top, "--folder", top / "closed/data", "backup", **AS_OTHER_USER)

    assert f"may not write to {top}/closed/data. " in done.stderr
