import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("trainings", "0020_editable_course_kinds"),
    ]

    operations = [
        migrations.AddField(
            model_name="enrolment",
            name="agreed_fee",
            field=models.PositiveBigIntegerField(blank=True, editable=False, null=True),
        ),
        migrations.AddField(
            model_name="enrolment",
            name="replaced_by",
            field=models.ForeignKey(
                blank=True,
                editable=False,
                null=True,
                on_delete=django.db.models.deletion.SET_NULL,
                related_name="+",
                to="trainings.enrolment",
            ),
        ),
        migrations.AddField(
            model_name="enrolment",
            name="retained_fee",
            field=models.PositiveBigIntegerField(db_default=0, default=0, editable=False),
        ),
        migrations.AddField(
            model_name="enrolment",
            name="told_fee",
            field=models.PositiveBigIntegerField(blank=True, editable=False, null=True),
        ),
    ]
