import django.db.models.deletion
import django.utils.timezone
from django.conf import settings
from django.db import migrations, models

import persian.fields


class Migration(migrations.Migration):
    dependencies = [
        ("filing", "0007_newest_lines"),
        ("trainings", "0015_counted_from_indexes"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name="ApplicationReply",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("text", persian.fields.NormalisedTextField(max_length=1000, verbose_name="text")),
                (
                    "sent_at",
                    models.DateTimeField(default=django.utils.timezone.now, editable=False, verbose_name="sent at"),
                ),
            ],
            options={
                "verbose_name": "reply to an application",
                "verbose_name_plural": "replies to applications",
                "ordering": ["sent_at", "pk"],
            },
        ),
        migrations.CreateModel(
            name="PublishedHires",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("counted_on", models.DateField(db_index=True)),
                ("offers", models.PositiveSmallIntegerField()),
                ("taken_on", models.SmallIntegerField()),
                ("from_course", models.SmallIntegerField()),
            ],
            options={
                "verbose_name": "published hires",
                "verbose_name_plural": "published hires",
            },
        ),
        migrations.RemoveConstraint(
            model_name="application",
            name="application_one_of_an_address",
        ),
        migrations.AddField(
            model_name="application",
            name="addition_to",
            field=models.ForeignKey(
                blank=True,
                editable=False,
                null=True,
                on_delete=django.db.models.deletion.CASCADE,
                related_name="additions",
                to="trainings.application",
            ),
        ),
        migrations.AddField(
            model_name="course",
            name="revised_at",
            field=models.DateTimeField(blank=True, editable=False, null=True),
        ),
        migrations.AddField(
            model_name="coursefeedback",
            name="is_withheld",
            field=models.BooleanField(db_default=False, default=False, editable=False),
        ),
        migrations.AddField(
            model_name="enrolmentrequest",
            name="told",
            field=models.ForeignKey(
                blank=True,
                editable=False,
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="+",
                to="trainings.courseterms",
            ),
        ),
        migrations.AddField(
            model_name="vacancy",
            name="revised_at",
            field=models.DateTimeField(blank=True, editable=False, null=True),
        ),
        migrations.AddConstraint(
            model_name="application",
            constraint=models.UniqueConstraint(
                condition=models.Q(("addition_to__isnull", True), ("sent_at__isnull", False)),
                fields=("vacancy", "contact"),
                name="application_one_of_an_address",
            ),
        ),
        migrations.AddField(
            model_name="applicationreply",
            name="application",
            field=models.ForeignKey(
                on_delete=django.db.models.deletion.CASCADE,
                related_name="replies",
                to="trainings.application",
                verbose_name="application",
            ),
        ),
        migrations.AddField(
            model_name="applicationreply",
            name="by",
            field=models.ForeignKey(
                editable=False,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="+",
                to=settings.AUTH_USER_MODEL,
                verbose_name="written by",
            ),
        ),
        migrations.AddField(
            model_name="publishedhires",
            name="vacancy",
            field=models.ForeignKey(
                on_delete=django.db.models.deletion.CASCADE,
                related_name="published_hires",
                to="trainings.vacancy",
                verbose_name="job or internship",
            ),
        ),
    ]
