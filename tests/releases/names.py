"""What the rooms' ``models`` and ``services`` offer: functions with their arguments, classes, constants, fields."""

import importlib
import inspect
import pkgutil

from django.apps import apps


def offered():
    """``{"trainings.services.places.offer": ["enrolment", "now"]}``: names made there, with arguments of functions;
    ``{"council.Seat": [...]}``: the fields of each model. What is written down for a new release.
    """
    found = {}
    for config in apps.get_app_configs():
        if "site-packages" in config.path or config.name.startswith("tests"):
            continue
        for part in ("models", "services", "registries"):
            for module in modules_of(f"{config.name}.{part}"):
                found |= {f"{module.__name__}.{name}": arguments_of(value) for name, value in names_of(module)}
        found |= {model._meta.label: fields_of(model) for model in config.get_models()}
    return dict(sorted(found.items()))


def modules_of(name):
    try:
        module = importlib.import_module(name)
    except ModuleNotFoundError:
        return
    yield module
    for part in pkgutil.iter_modules(getattr(module, "__path__", [])):
        yield importlib.import_module(f"{name}.{part.name}")


def names_of(module):
    """Of what a module only imports, the names count that its package hands on."""
    hands_on = hasattr(module, "__path__")
    for name, value in vars(module).items():
        is_made_here = getattr(value, "__module__", module.__name__) == module.__name__
        if not name.startswith("_") and not inspect.ismodule(value) and (hands_on or is_made_here):
            yield name, value


def arguments_of(value):
    return list(inspect.signature(value).parameters) if inspect.isfunction(value) else None


def fields_of(model):
    return sorted(field.name for field in model._meta.get_fields())


def missing(name, parts):
    """Which of these arguments or fields are gone; the name itself if all of it is."""
    place, _dot, last = name.rpartition(".")
    if place in apps.app_configs:
        try:
            return sorted(set(parts) - set(fields_of(apps.get_model(name))))
        except LookupError:
            return [name]
    value = getattr(importlib.import_module(place), last, None)
    if value is None:
        return [name]
    if not parts or not inspect.isfunction(value):
        return []
    takes = inspect.signature(value).parameters
    takes_any = any(one.kind is one.VAR_KEYWORD for one in takes.values())
    return [] if takes_any else sorted(set(parts) - set(takes))


def exists(name):
    try:
        pkgutil.resolve_name(name)
    except (ImportError, AttributeError):
        return False
    return True
