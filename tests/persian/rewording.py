"""A catalogue in which everything is reworded."""

from contextlib import contextmanager
from unittest import mock

from django.utils.translation import trans_real

NEW = "دگرگون"


@contextmanager
def reworded():
    """Every Persian text starts with another word."""
    catalogue = trans_real.translation("fa")
    one, many = catalogue.gettext, catalogue.ngettext
    with mock.patch.multiple(
        catalogue, gettext=lambda text: f"{NEW} {one(text)}", ngettext=lambda *args: f"{NEW} {many(*args)}"
    ):
        yield
