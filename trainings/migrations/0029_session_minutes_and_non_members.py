"""Store what a course's sessions add up to, and that a learner is not from a member firm."""

from collections import Counter

from django.db import migrations, models


def add_up_sessions(apps, _schema_editor):
    course_model = apps.get_model("trainings", "Course")
    sessions = apps.get_model("trainings", "CourseSession").objects.values_list("course", "starts_at", "ends_at")
    minutes = Counter()
    for course, start, end in sessions.iterator():
        minutes[course] += (end.hour - start.hour) * 60 + end.minute - start.minute
    for course, total in minutes.items():
        course_model.objects.filter(pk=course).update(session_minutes=total)


class Migration(migrations.Migration):
    dependencies = [
        ("trainings", "0028_past_courses_without_attendance"),
    ]

    operations = [
        migrations.AddField(
            model_name="course",
            name="session_minutes",
            field=models.PositiveIntegerField(blank=True, editable=False, null=True),
        ),
        migrations.AddField(
            model_name="enrolment",
            name="is_non_member",
            field=models.BooleanField(
                db_default=False, default=False, editable=False, verbose_name="not from a member firm"
            ),
        ),
        migrations.RunPython(add_up_sessions, migrations.RunPython.noop),
    ]
