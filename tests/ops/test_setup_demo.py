"""Setup in a folder where the demo has run."""

import sqlite3
from contextlib import closing

import pytest

from ops.setup import Stop

pytestmark = pytest.mark.usefixtures("english")


@pytest.fixture
def demo(session, tmp_path):
    """The database of a folder in which the demo has run."""
    file = tmp_path / "db.sqlite3"
    with closing(sqlite3.connect(file, isolation_level=None)) as database:
        database.execute("CREATE TABLE accounts_user AS SELECT 1 id, 1 is_superuser, 1 is_active, 1 is_sample")
        database.execute("CREATE TABLE accounts_user_groups (user_id, group_id)")
        database.execute("CREATE TABLE auth_group (id, name)")
        database.execute("CREATE TABLE council_cluster AS SELECT 'خوشه نمونه' name")
        session.notes.file.write_text(f"SECRET_KEY=demo\nDATABASE_URL=sqlite:///{file}\n")
        yield database


def files_in(folder):
    return {file.name: file.read_bytes() for file in folder.iterdir()}


@pytest.mark.parametrize("answers", [["keep"], ["change", "", ""]])
def test_demo_stops_setup_by_default(session, demo, tmp_path, answers):
    before = files_in(tmp_path)
    with pytest.raises(Stop, match="Nothing was changed") as stopped:
        session([*answers, ""])
    assert stopped.value.code == 0
    assert "new, empty folder" in " ".join(session.notes.said)
    assert files_in(tmp_path) == before
    assert session.notes.told is None


def test_demo_can_be_kept(session, demo):
    assert session(["keep", "yes"]).told is not None


@pytest.mark.parametrize("change", ["is_active = 0", "is_sample = 0"])
def test_other_accounts_raise_no_question(session, demo, change):
    demo.execute(f"UPDATE accounts_user SET {change}")  # noqa: S608  (the test's own text)
    demo.execute("INSERT INTO accounts_user VALUES (2, 1, 1, 0)")
    assert session(["keep"]).told is not None


@pytest.mark.parametrize("flags", [{}, {"cluster": "later"}, {"cluster": "empty", "cluster_name": "خوشه\u200cنمونه"}])
def test_script_keeps_the_demo(session, demo, flags):
    notes = session(is_asking=False, existing="keep", **flags)
    assert "holds the demo" in " ".join(notes.said)
    assert notes.told is not None


def test_script_with_another_cluster_stops(session, demo, tmp_path):
    before = files_in(tmp_path)
    with pytest.raises(Stop, match="Nothing was changed") as stopped:
        session(is_asking=False, existing="change", cluster="empty", cluster_name="Carpets")
    assert stopped.value.code == 2
    assert files_in(tmp_path) == before


@pytest.mark.parametrize("text", ['[cluster]\nname = "Carpets"', "[cluster]", "no TOML"])
def test_script_with_another_file_stops(session, demo, tmp_path, text):
    (tmp_path / "own.toml").write_text(text)
    with pytest.raises(Stop, match="Nothing was changed"):
        session(is_asking=False, existing="keep", cluster="file", cluster_file=str(tmp_path / "own.toml"))


def test_script_may_give_the_demos_file(session, demo, tmp_path):
    (tmp_path / "own.toml").write_text('[cluster]\nname = "خوشه نمونه"', encoding="utf-8")
    notes = session(is_asking=False, existing="keep", cluster="file", cluster_file=str(tmp_path / "own.toml"))
    assert notes.told is not None
