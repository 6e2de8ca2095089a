from django.db import migrations, models

import persian.fields


class Migration(migrations.Migration):
    dependencies = [
        ("trainings", "0023_recorded_and_standing_fees"),
    ]

    operations = [
        migrations.AddField(
            model_name="enrolment",
            name="times_restored",
            field=models.PositiveIntegerField(db_default=0, default=0, editable=False),
        ),
        migrations.AddField(
            model_name="course",
            name="is_retrospective",
            field=models.BooleanField(db_default=False, default=False, editable=False),
        ),
        migrations.AddField(
            model_name="course",
            name="teacher_contact",
            field=models.CharField(
                blank=True, db_default="", default="", max_length=254, verbose_name="teacher’s email or mobile number"
            ),
        ),
        migrations.AddField(
            model_name="course",
            name="teacher_link_version",
            field=models.PositiveIntegerField(db_default=0, default=0, editable=False),
        ),
        migrations.AddField(
            model_name="coursesession",
            name="subject_en",
            field=persian.fields.NormalisedCharField(
                blank=True, db_default="", default="", max_length=160, verbose_name="topic in English"
            ),
        ),
        migrations.AddField(
            model_name="sessionattendance",
            name="by_teacher",
            field=models.BooleanField(db_default=False, default=False, verbose_name="recorded by the teacher"),
        ),
    ]
