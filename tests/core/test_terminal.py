"""The language of whoever sits at the terminal."""

import pytest

from core.terminal import terminal_language


@pytest.mark.parametrize(
    ("environment", "language"),
    [
        ({"LANG": "fa_IR.UTF-8"}, "fa"),
        ({"LANG": "en_US.UTF-8", "LC_ALL": "fa"}, "fa"),
        ({"LANG": "en_GB"}, "en"),
        ({"LANG": "C.UTF-8"}, ""),
        ({"LANG": "fao_FO"}, ""),
        ({}, ""),
    ],
)
def test_the_terminal_says_its_language_or_nothing(environment, language):
    assert terminal_language(environment) == language
