"""The migration that drops the unused columns of the search entries."""

from importlib import import_module

import pytest
from django.db import connection
from django.db.migrations.loader import MigrationLoader

from persian.trigrams import narrowed
from search.models import SearchEntry

pytestmark = [pytest.mark.engines, pytest.mark.long, pytest.mark.django_db(transaction=True)]
NAME = "0009_drop_unused_columns"
OLD_COLUMNS = ("code", "title_key", "title_en_key")


@pytest.fixture
def migrated():
    """An entry as release 0.14.0 stored it, and then the migration."""
    before = MigrationLoader(None).project_state(("search", "0008_news"))
    old_model = before.apps.get_model("search", "SearchEntry")
    with connection.schema_editor() as editor:
        for column in OLD_COLUMNS:  # add_field() would rebuild the table on SQLite
            editor.execute(f"ALTER TABLE search_searchentry ADD COLUMN {column} text")
    old_model.objects.create(kind="plan", row=1, names="|wool|", search_text=" wool ", code="7", title_key="wool")
    with connection.schema_editor() as editor:
        import_module(f"search.migrations.{NAME}").Migration(NAME, "search").apply(before, editor)


def find_rows(word):
    entries = narrowed(SearchEntry.objects.filter(search_text__contains=word), [word], "search_text")
    return list(entries.values_list("row", flat=True))


def test_entries_outlive_their_old_columns(migrated):
    SearchEntry.objects.create(kind="plan", row=2, names="|silk|", search_text=" silk ")
    with connection.cursor() as cursor:
        columns = connection.introspection.get_table_description(cursor, "search_searchentry")

    assert {column.name for column in columns} == {"id", "kind", "row", "names", "search_text", "day", "digest"}
    assert find_rows("wool") == [1]
    assert find_rows("silk") == [2]
