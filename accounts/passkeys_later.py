"""The library of passkeys is loaded by the first page that makes or checks one.

django-allauth imports it with its addresses, and with it the list of all public domain endings: 3 MB that a portal
without passkeys never needs. Where people use them, each process has those for itself.
"""

from importlib import import_module
from typing import Any

PACKAGE, MODULE = "allauth.mfa.webauthn.internal", "auth"  # the only one of allauth that imports fido2


class LoadedLater:
    """Stands for the module in those that import it from its package."""

    def __getattr__(self, name: str) -> Any:
        return getattr(import_module(f"{PACKAGE}.{MODULE}"), name)


def load_passkeys_later() -> None:
    vars(import_module(PACKAGE)).setdefault(MODULE, LoadedLater())
