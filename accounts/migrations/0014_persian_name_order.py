from django.db import migrations

import persian.fields


def fill_sort_keys(apps, editor):
    """The field computes its value when it is saved."""
    for user in apps.get_model("accounts", "User").objects.using(editor.connection.alias).only("full_name"):
        user.save(update_fields=["sort_text"])


class Migration(migrations.Migration):
    dependencies = [
        ("accounts", "0013_contact_labels"),
    ]

    operations = [
        migrations.AddField(
            model_name="user",
            name="sort_text",
            field=persian.fields.SortKeyField(db_default="", source="full_name"),
        ),
        migrations.AlterModelOptions(
            name="user",
            options={
                "ordering": ["sort_text", "pk"],
                "permissions": [("pseudonymise_user", "Can replace a person’s data with a number")],
                "verbose_name": "user",
                "verbose_name_plural": "users",
            },
        ),
        migrations.RunPython(fill_sort_keys, migrations.RunPython.noop),
    ]
