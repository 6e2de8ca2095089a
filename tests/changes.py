"""Which tests a change can break: those of the rooms that it touches, and of the rooms that may import them."""

import subprocess
import tomllib
from pathlib import Path

TESTS = Path(__file__).resolve().parent
ROOT = TESTS.parent


def read_levels():
    """The rooms from the bottom up, as the import contract in pyproject.toml has them."""
    contract = tomllib.loads((ROOT / "pyproject.toml").read_text())["tool"]["importlinter"]["contracts"][0]
    return [set(layer.split(" | ")) for layer in reversed(contract["layers"])]


LEVELS = read_levels()
LEVEL = {room: level for level, rooms in enumerate(LEVELS) for room in rooms}
TOP = LEVELS[-1]
OF_NO_ROOM = {
    "benchmarks",
    "README.md",
    "CHANGELOG.md",
    "CONTRIBUTING.md",
}  # tests/test_*.py read them
OF_THE_TOP = {"look", "monitoring"}  # folders of tests that are called after no room
BESIDE = {"static", "locale", "samples", "deploy"}  # what only pages, their words and the server are made of
READ_DOCS = {"cluster_portal", "opendata", "reports"}  # their tests hold a page of it against the portal


def changed_files():
    """Files that differ from where this branch left ``main``; on ``main`` itself from the last commit."""

    def git(*arguments):
        done = subprocess.run(["git", *arguments], cwd=ROOT, capture_output=True, text=True, check=False)
        return done.stdout.splitlines()

    base = next(iter(git("merge-base", "HEAD", "main")), "HEAD")
    return {*git("diff", "--name-only", base), *git("ls-files", "--others", "--exclude-standard")}


def rule_for_changed():
    """A rule for tests: whether what changed since ``main`` can break them."""
    folders = folders_to_test(changed_files())
    return lambda item: folders is None or item.path.parent == TESTS or item.path.relative_to(TESTS).parts[0] in folders


def folders_to_test(files):
    """Folders of ``tests/`` that the changed files can break; None for all of them."""
    found = [folders_of(Path(file).parts) for file in files]
    return None if None in found else set().union(*found)


def folders_of(parts):
    """The same for one file, given as the parts of its path."""
    top, name = parts[0], parts[-1]
    if top == "tests" and len(parts) == 2:
        return set() if name.startswith("test_") else None  # the files beside the folders run always
    if top == "tests" and name.startswith("test_"):
        return {parts[1]}
    room = next((part for part in parts[:3] if part in LEVEL), None)
    if room is not None:
        return {room, *(above for above, level in LEVEL.items() if level > LEVEL[room]), *OF_THE_TOP}
    if top in BESIDE:
        return {*TOP, *OF_THE_TOP}
    if top == "docs":
        return READ_DOCS
    return set() if top in OF_NO_ROOM else None
