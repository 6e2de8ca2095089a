from django.db import migrations, models

from members.search_index import make_search_index


def index_again(_apps, editor):
    """SQLite rebuilds the table and loses the search index's triggers."""
    make_search_index(editor.connection.alias)


class Migration(migrations.Migration):
    dependencies = [
        ("members", "0038_contact_label"),
    ]

    operations = [
        migrations.AddField(
            model_name="directoryentry",
            name="sort_text_en",
            field=models.CharField(db_default="", default="", max_length=300),
        ),
        migrations.AddIndex(
            model_name="directoryentry",
            index=models.Index(fields=["sort_text_en", "firm"], name="directoryentry_order_en"),
        ),
        migrations.RunPython(index_again, migrations.RunPython.noop),
    ]
