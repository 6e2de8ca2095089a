"""The names that one package of a checkout imports from another, or that its docs mention.

``python -m tests.releases.imported CHECKOUT`` prints a release's ``imported.txt``.
"""

import ast
import re
import sys
from pathlib import Path

NOT_SHIPPED = {"tests", "benchmarks"}
DOTTED = re.compile(r"`(\w+(?:\.\w+)+)(?:\([^`]*\))?`")


def imported_names(root):
    packages = {path.parent.name for path in root.glob("*/__init__.py")} - NOT_SHIPPED
    names = {
        name
        for package in packages
        for path in (root / package).rglob("*.py")
        for name in names_used_in(path, root)
        if name.partition(".")[0] in packages - {package}
    }
    for path in [*root.glob("*.md"), *root.glob("docs/**/*.md")]:
        mentioned = DOTTED.findall(path.read_text(encoding="utf-8"))
        names |= {name for name in mentioned if name.partition(".")[0] in packages and is_defined(name, root)}
    return sorted(names)


def names_used_in(path, root):
    nodes = list(ast.walk(ast.parse(path.read_text(encoding="utf-8"))))
    imports = [node for node in nodes if isinstance(node, ast.ImportFrom) and not node.level]
    bound = {alias.asname or alias.name: f"{node.module}.{alias.name}" for node in imports for alias in node.names}
    modules = {local: name for local, name in bound.items() if source_of(name, root)}
    yield from bound.values()
    for node in nodes:
        if isinstance(node, ast.Attribute) and (module := modules.get(getattr(node.value, "id", None))):
            name = f"{module}.{node.attr}"
            if is_defined(name, root):  # a local variable may shadow the module
                yield name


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
