"""The public names of a release with their arguments or fields, and which of them no longer work."""

import dataclasses
import importlib
import inspect
import pkgutil
from inspect import Parameter

from django.apps import apps

POSITIONAL = (Parameter.POSITIONAL_ONLY, Parameter.POSITIONAL_OR_KEYWORD)
PREFIXES = {Parameter.VAR_POSITIONAL: "*", Parameter.VAR_KEYWORD: "**"}


def offered(mentioned=()):
    """The ``names.json`` of a new release: what each app's ``models``, ``services`` and ``registries`` export, the
    ``mentioned`` names of its ``imported.txt``, and the fields of each model (``{"council.Seat": [...]}``).
    """
    found = {name: arguments_of(value_of(name)) for name in mentioned}
    for config in apps.get_app_configs():
        if "site-packages" in config.path or config.name.startswith("tests"):
            continue
        for part in ("models", "services", "registries"):
            if exists(f"{config.name}.{part}"):
                module = importlib.import_module(f"{config.name}.{part}")
                found |= {f"{module.__name__}.{name}": arguments_of(value) for name, value in names_of(module)}
        found |= {model._meta.label: fields_of(model) for model in config.get_models()}
    return dict(sorted(found.items()))


def names_of(module):
    """Of what a module only imports, the names count that its package hands on."""
    hands_on = hasattr(module, "__path__")
    for name, value in vars(module).items():
        is_made_here = getattr(value, "__module__", module.__name__) == module.__name__
        if not name.startswith("_") and not inspect.ismodule(value) and (hands_on or is_made_here):
            yield name, value


def arguments_of(value):
    """``["year", "day=", "*", "by", "**fields"]`` for a function or dataclass; ``=`` marks a default."""
    is_dataclass = inspect.isclass(value) and dataclasses.is_dataclass(value)
    if not is_dataclass and not inspect.isfunction(inspect.unwrap(value) if inspect.isroutine(value) else value):
        return None
    arguments = []
    parameters = inspect.signature(value).parameters
    for name, parameter in parameters.items():
        if parameter.kind is Parameter.KEYWORD_ONLY and not any(one.startswith("*") for one in arguments):
            arguments.append("*")
        arguments.append(
            PREFIXES.get(parameter.kind, "") + name + ("" if parameter.default is Parameter.empty else "=")
        )
    if unnamed := sum(one.kind is Parameter.POSITIONAL_ONLY for one in parameters.values()):
        arguments.insert(unnamed, "/")
    return arguments


def fields_of(model):
    return sorted(field.name for field in model._meta.get_fields())


def missing(name, parts):
    """What broke since ``parts`` were this name's arguments or fields; the name itself if all of it is gone."""
    place, _dot, _last = name.rpartition(".")
    if place in apps.app_configs and parts is not None and not exists(name):
        try:
            return sorted(set(parts) - set(fields_of(apps.get_model(name))))
        except LookupError:
            return [name]
    if not exists(name):
        return [name]
    return [] if parts is None else broken_calls(value_of(name), parts)


def broken_calls(function, released):
    """Why the shortest or the longest call of the ``released`` arguments, by name or by position, fails today."""
    signature = inspect.signature(function)
    unnamed = released[: released.index("/")] if "/" in released else []
    released = [one for one in released if one != "/"]
    first_star = next((place for place, one in enumerate(released) if one.startswith("*")), len(released))
    positional = [one.rstrip("=") for one in released[:first_star]]
    named = [one.rstrip("=") for one in released if not one.startswith("*")]
    required = [one for one in released if not one.startswith("*") and not one.endswith("=")]
    if inspect.isclass(function):  # releases have inserted optional fields, so only their names are stable
        positional = [name for name in positional if name in required]
    faults = set()
    required_unnamed = [name for name in unnamed if name in required]
    for args, names in ((required_unnamed, required), (unnamed, named), (positional, named)):
        try:
            signature.bind(*args, **dict.fromkeys(names[len(args) :]))
        except TypeError as error:
            faults.add(str(error))
    today = [name for name, one in signature.parameters.items() if one.kind in POSITIONAL]
    faults |= {f"{name!r} moved" for place, name in enumerate(positional) if name in today[:place] + today[place + 1 :]}
    return sorted(faults)


def value_of(name):
    """As ``from place import last`` finds it: a function goes before a sibling module of the same name."""
    place, _dot, last = name.rpartition(".")
    owner = pkgutil.resolve_name(place)
    return getattr(owner, last) if hasattr(owner, last) else importlib.import_module(name)


def exists(name):
    try:
        pkgutil.resolve_name(name)
    except (ImportError, AttributeError):
        return False
    return True
