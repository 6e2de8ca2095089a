"""Build the package, install it in an environment of its own, and run its command."""

import os
import re
import shutil
import subprocess
import sys
import venv
from importlib.metadata import distribution

from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from tests.support import clock

# To pack static files as small as can be takes longer than to start the portal.
QUICKLY = """
import brotli
from functools import partial
brotli.compress = partial(brotli.compress, quality=1)
"""


def build(source, kind, folder):
    command = [sys.executable, "-m", "hatchling", "build", "--target", kind, "--directory", folder]
    subprocess.run(command, cwd=source, check=True, capture_output=True)
    return next(folder.iterdir())


def install(wheel, home):
    """The command, in an environment that has only those libraries which the package asks for, and the tests' clock."""
    venv.create(home, symlinks=True)
    command = [sys.executable, "-m", "pip", "--python", home / "bin" / "python", "install", "--quiet"]
    subprocess.run([*command, "--no-index", "--no-deps", "--no-compile", wheel], check=True)
    place = next(home.glob("lib/*/site-packages"))
    for library in libraries([*asked_by(place), "time-machine"]):
        for first in {file.parts[0] for file in library.files} - {"..", "__pycache__"}:
            if not (place / first).exists():
                (place / first).symlink_to(library.locate_file(first))
    (place / "quickly.py").write_text(QUICKLY)
    (place / "quickly.pth").write_text("import quickly\n")  # Debian's own sitecustomize would stand before ours
    shutil.copy(clock.__file__, place / "test_clock.py")
    (place / "test_clock.pth").write_text("import test_clock; test_clock.start()\n")
    return home / "bin" / "cluster-portal"


def install_newest(wheel, home):
    """The command, installed as the README says: pip takes the newest versions allowed from the package index."""
    venv.create(home, symlinks=True)
    command = [sys.executable, "-m", "pip", "--python", home / "bin" / "python", "install", "--quiet", "--no-input"]
    subprocess.run([*command, "--no-compile", wheel], check=True)
    return home / "bin" / "cluster-portal"


def asked_by(place):
    text = next(place.glob("cluster_portal-*.dist-info/METADATA")).read_text()
    return re.findall(r"^Requires-Dist: (.+)$", text, re.MULTILINE)


def libraries(lines):
    """What is asked for, and what that asks for, from this environment. Each has the version that is wanted."""
    found, waiting = {}, [("", Requirement(line)) for line in lines]
    seen = set()
    while waiting:
        extra, wanted = waiting.pop()
        if (wanted.marker and not wanted.marker.evaluate({"extra": extra})) or (extra, str(wanted)) in seen:
            continue
        seen.add((extra, str(wanted)))
        there = found.setdefault(canonicalize_name(wanted.name), distribution(wanted.name))
        assert wanted.specifier.contains(there.version, prereleases=True), f"{wanted}, not {there.version}"
        waiting += [(name, Requirement(line)) for line in there.requires or [] for name in ("", *wanted.extras)]
    return found.values()


def own_environment(**more):
    return {"PATH": os.environ["PATH"], "LANG": "C.UTF-8", clock.OFFSET: os.environ[clock.OFFSET]} | more


def call(program, *words, folder, **environment):
    return subprocess.run(
        [program, *words],
        cwd=folder,
        env=own_environment(**environment),
        capture_output=True,
        text=True,
        timeout=600,
        check=False,
    )
