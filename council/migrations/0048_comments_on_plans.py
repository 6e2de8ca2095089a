import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("council", "0047_secretary_label"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.AddField(
            model_name="agendaitem",
            name="draft_year",
            field=models.ForeignKey(
                blank=True,
                editable=False,
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="+",
                to="council.programyear",
                verbose_name="draft plans",
            ),
        ),
        migrations.AddField(
            model_name="comment",
            name="came_by",
            field=models.CharField(
                blank=True,
                choices=[
                    ("", "from an account"),
                    ("link", "through an invitation"),
                    ("phone", "by phone"),
                    ("letter", "by letter"),
                ],
                db_default="",
                default="",
                editable=False,
                max_length=6,
            ),
        ),
        migrations.AddField(
            model_name="comment",
            name="entered_by",
            field=models.ForeignKey(
                blank=True,
                editable=False,
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="+",
                to=settings.AUTH_USER_MODEL,
                verbose_name="entered by",
            ),
        ),
        migrations.AddField(
            model_name="comment",
            name="is_read",
            field=models.BooleanField(db_default=False, default=False, editable=False),
        ),
        migrations.AddField(
            model_name="comment",
            name="joined_bare_remark",
            field=models.BooleanField(db_default=False, default=False, editable=False),
        ),
        migrations.AddField(
            model_name="comment",
            name="topic",
            field=models.CharField(blank=True, db_default="", default="", editable=False, max_length=60),
        ),
        migrations.AddField(
            model_name="comment",
            name="topic_name",
            field=models.TextField(blank=True, db_default="", default="", editable=False),
        ),
        migrations.AddField(
            model_name="comment",
            name="topic_name_en",
            field=models.TextField(blank=True, db_default="", default="", editable=False),
        ),
    ]
