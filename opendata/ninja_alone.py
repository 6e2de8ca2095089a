"""django-ninja without Django's tools for tests.

It asks ``django.test.signals`` for a signal that stands in ``django.core.signals``. That loads the test client,
``unittest`` and their kin into every process: 4 MB that no page needs.
"""

import sys
from importlib import import_module

from django.core import signals

OF_TESTS = "django.test.signals"


def load_ninja() -> None:
    """Call it before anything else imports ninja."""
    if OF_TESTS in sys.modules:
        return
    sys.modules[OF_TESTS] = signals
    try:
        import_module("ninja")
    finally:
        del sys.modules[OF_TESTS]
