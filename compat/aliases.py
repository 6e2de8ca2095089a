"""Import aliases: an old module path gives a proxy that forwards to the new module."""

import warnings
from collections.abc import Callable, Iterable, Sequence
from importlib import import_module
from importlib.abc import Loader, MetaPathFinder
from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import Any

from compat.moved import ATTRIBUTES, MODULES, NAMES

OLD_MODULES = MODULES.keys() | {name.rpartition(".")[0] for name in NAMES}


def attribute(path: str) -> Any:
    module, _dot, name = path.rpartition(".")
    return getattr(import_module(module), name)


def public_names(module: str, source: str | None, moved: Iterable[str]) -> list[str]:
    """What ``from module import *`` gives: the names in ``source``, and those that have left ``module``."""
    present = vars(import_module(source)) if source else {}
    left = [old.rpartition(".")[2] for old in moved if old.rpartition(".")[0] == module]
    return [name for name in [*present, *left] if not name.startswith("_")]


def moved_names(module: str) -> Callable[[str], Any]:
    """A module's ``__getattr__``, for its entries in ``ATTRIBUTES``."""

    def find(name: str) -> Any:
        if name == "__all__":
            return public_names(module, module, ATTRIBUTES)
        new = ATTRIBUTES.get(f"{module}.{name}")
        if new is None:
            raise AttributeError(f"module {module!r} has no attribute {name!r}")
        warnings.warn(f"{module}.{name} has moved to {new}.", DeprecationWarning, stacklevel=2)
        return attribute(new)

    return find


class AliasModule(ModuleType):
    """Warns when a name is used, not on import: Django's admin tries to import ``persian.admin`` at every start."""

    def __init__(self, name: str) -> None:
        super().__init__(name)
        vars(self)["_replaced"] = {}

    def __getattr__(self, name: str) -> Any:
        old = f"{self.__name__}.{name}"
        if name == "__all__":
            return public_names(self.__name__, MODULES.get(self.__name__), NAMES)
        if name.startswith("__") or (old not in NAMES and self.__name__ not in MODULES):
            raise AttributeError(f"module {self.__name__!r} has no attribute {name!r}")
        if old in OLD_MODULES and old not in NAMES:
            return import_module(old)
        new = NAMES.get(old) or f"{MODULES[self.__name__]}.{name}"
        value = attribute(new)
        warnings.warn(f"{old} has moved to {new}.", DeprecationWarning, stacklevel=2)
        return value

    def __setattr__(self, name: str, value: Any) -> None:
        """Assignments reach the new module, so that ``mock.patch`` works with an old path that is not in ``NAMES``."""
        if isinstance(value, AliasModule):
            return  # an imported submodule must not hide the package's function of the same name
        if name.startswith("__") or self.__name__ not in MODULES:
            super().__setattr__(name, value)
        else:
            module = import_module(MODULES[self.__name__])
            if name in vars(module):
                self._replaced.setdefault(name, []).append(vars(module)[name])
            setattr(module, name, value)

    def __delattr__(self, name: str) -> None:
        """Undo the latest assignment: pytest's ``monkeypatch`` ends a patch on a proxy by deleting it."""
        module = import_module(MODULES[self.__name__])
        if self._replaced.get(name):
            setattr(module, name, self._replaced[name].pop())
        else:
            delattr(module, name)


class AliasFinder(MetaPathFinder, Loader):
    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        if name not in OLD_MODULES:
            return None
        return ModuleSpec(name, self, is_package=any(old.startswith(f"{name}.") for old in MODULES))

    def create_module(self, spec: ModuleSpec) -> ModuleType:
        return AliasModule(spec.name)

    def exec_module(self, module: ModuleType) -> None:
        """A proxy has no code of its own."""
