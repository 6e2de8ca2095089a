"""Fixtures that several test files of this app use."""

import pytest

from editions.views.public.marks import Marks


@pytest.fixture
def searched(monkeypatch):
    """The size of each piece of an uploaded file that is searched for marks."""
    sizes, look_in = [], Marks.look_in

    def measured(marks, content):
        sizes.append(len(content))
        look_in(marks, content)

    monkeypatch.setattr(Marks, "look_in", measured)
    return sizes
