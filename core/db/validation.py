"""Model validation that the demo can shorten for the samples that we ship and test."""

from collections.abc import Collection, Iterator
from contextlib import contextmanager
from contextvars import ContextVar

from django.db.models import Model

_is_trusted = ContextVar("is_trusted", default=False)


@contextmanager
def trusted_data() -> Iterator[None]:
    """In this block ``validate()`` leaves constraints, uniqueness and foreign keys to the database.

    Progress reports also skip their business rules. A bad row then raises IntegrityError or is stored as it is, so
    never use this for a user's input.
    """
    token = _is_trusted.set(True)
    try:
        yield
    finally:
        _is_trusted.reset(token)


def is_trusted() -> bool:
    return _is_trusted.get()


def validate(row: Model, *, exclude: Collection[str] = ()) -> None:
    """``full_clean()``, for rows that the samples create in large numbers.

    ``clean()`` always runs, because some models fill in values there.
    """
    if is_trusted():
        relations = [field.name for field in row._meta.fields if field.is_relation]
        row.full_clean(exclude=[*exclude, *relations], validate_unique=False, validate_constraints=False)
    else:
        row.full_clean(exclude=exclude)
