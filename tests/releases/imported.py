"""The Python names that a checkout's docs mention.

``python -m tests.releases.imported CHECKOUT`` prints a release's ``imported.txt``. Up to 0.4.0 that file also lists
the names that one package imported from another.
"""

import re
import sys
from pathlib import Path

NOT_SHIPPED = {"tests", "benchmarks"}
DOTTED = re.compile(r"`(\w+(?:\.\w+)+)(?:\([^`]*\))?`")


def imported_names(root):
    packages = {path.parent.name for path in root.glob("*/__init__.py")} - NOT_SHIPPED
    names = set()
    for path in [*root.glob("*.md"), *root.glob("docs/**/*.md")]:
        mentioned = DOTTED.findall(path.read_text(encoding="utf-8"))
        names |= {name for name in mentioned if name.partition(".")[0] in packages and is_defined(name, root)}
    return sorted(names)


def source_of(module, root):
    path = root.joinpath(*module.split("."))
    return next((file for file in (path.with_suffix(".py"), path / "__init__.py") if file.exists()), None)


def is_defined(name, root):
    module, _dot, last = name.rpartition(".")
    source = source_of(module, root)
    definition = rf"^(def |class |from .* import .*|    (?=\w+,$))?\b{last}\b"
    return source_of(name, root) or (source and re.search(definition, source.read_text(encoding="utf-8"), re.M))


if __name__ == "__main__":
    sys.stdout.writelines(f"{name}\n" for name in imported_names(Path(sys.argv[1])))
