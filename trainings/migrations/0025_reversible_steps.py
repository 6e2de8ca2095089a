from django.db import migrations, models

from filing.append_only import AddColumn, ForbidUpdate

FROZEN = (
    "OLD.code <> NEW.code OR OLD.sha256 <> NEW.sha256 OR OLD.enrolment_id <> NEW.enrolment_id"
    " OR (NEW.payload <> '{}' AND (OLD.payload <> NEW.payload OR %s))"
)
REVOKED = "OLD.revoked_at IS NOT NULL"
REINSTATED = "NEW.revoked_at IS NULL AND NEW.times_reinstated = OLD.times_reinstated + 1"
MESSAGE = "a certificate never changes"


class DropTrigger(ForbidUpdate):
    database_forwards, database_backwards = ForbidUpdate.database_backwards, ForbidUpdate.database_forwards


def flag():
    return models.BooleanField(db_default=False, default=False, editable=False)


class Migration(migrations.Migration):
    dependencies = [("trainings", "0024_teacher_link_and_english_topics")]

    operations = [
        migrations.AddField("course", "teacher_told", models.JSONField(blank=True, editable=False, null=True)),
        AddColumn("course", "closes_automatically", flag()),
        AddColumn("course", "was_reopened", flag()),
        AddColumn("enrolment", "is_fee_undecided", flag()),
        DropTrigger("Certificate", when=FROZEN % REVOKED, message=MESSAGE),
        migrations.AddField(
            "certificate", "times_reinstated", models.PositiveIntegerField(db_default=0, default=0, editable=False)
        ),
        ForbidUpdate("Certificate", when=FROZEN % f"({REVOKED} AND NOT ({REINSTATED}))", message=MESSAGE),
    ]
