from django.db import migrations, models
from django.utils import timezone


def fill_closing_times(apps, editor):
    """Without an audit entry, the account is only known to have been closed by now."""
    alias = editor.connection.alias
    users = apps.get_model("accounts", "User").objects.using(alias)
    entries = apps.get_model("filing", "StateChange").objects.using(alias)
    closings = entries.filter(model="accounts.user", new="account closed").order_by("pk")
    times = dict(closings.values_list("object_key", "at"))
    for pk in list(users.filter(is_active=False).values_list("pk", flat=True)):
        users.filter(pk=pk).update(closed_at=times.get(str(pk), timezone.now()))


class Migration(migrations.Migration):
    dependencies = [
        ("accounts", "0014_persian_name_order"),
        ("filing", "0001_initial"),
    ]

    operations = [
        migrations.AddField(
            model_name="earlieraddress",
            name="was_verified",
            field=models.BooleanField(db_default=True, default=True),
        ),
        migrations.AddField(
            model_name="user",
            name="activated_at",
            field=models.DateTimeField(blank=True, editable=False, null=True, verbose_name="last activated at"),
        ),
        migrations.AddField(
            model_name="user",
            name="closed_at",
            field=models.DateTimeField(blank=True, editable=False, null=True, verbose_name="closed at"),
        ),
        migrations.AddField(
            model_name="user",
            name="former_names",
            field=models.JSONField(
                blank=True, db_default=[], default=list, editable=False, verbose_name="former names"
            ),
        ),
        migrations.RunPython(fill_closing_times, migrations.RunPython.noop),
    ]
