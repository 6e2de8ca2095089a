from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("search", "0008_news")]

    # SQLite drops these in place, so the triggers of the trigram index stay.
    operations = [
        migrations.RemoveField(model_name="searchentry", name="code"),
        migrations.RemoveField(model_name="searchentry", name="title_key"),
        migrations.RemoveField(model_name="searchentry", name="title_en_key"),
    ]
