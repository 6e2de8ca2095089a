"""A cluster file that the TOML parser cannot descend into."""

import pytest
from django.core.management import CommandError, call_command
from django.utils import translation

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize("value", ["[" * 3000 + "]" * 3000, "{a = " * 3000 + "1" + "}" * 3000], ids=["lists", "tables"])
def test_a_file_that_is_nested_too_deeply_gets_one_sentence(tmp_path, value):
    path = tmp_path / "cluster.toml"
    path.write_text(f"years = {value}\n")

    with translation.override("en"), pytest.raises(CommandError) as caught:
        call_command("load_cluster", str(path))

    reason = "cluster.toml: The lists or tables in this file are nested too deeply to read."
    assert str(caught.value).splitlines()[1:] == [reason]
