"""An idea may reach the council without scores."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("ideas", "0004_english_labels")]

    operations = [
        migrations.RemoveConstraint(
            model_name="idea",
            name="idea_scored_before_the_council",
        ),
        migrations.AlterField(
            model_name="idea",
            name="state",
            field=models.CharField(
                choices=[
                    ("submitted", "submitted"),
                    ("asked", "awaiting the submitter’s reply"),
                    ("screened", "passed screening"),
                    ("scored", "scored"),
                    ("shortlisted", "shortlisted for the council"),
                    ("adopted", "adopted"),
                    ("rejected", "declined"),
                    ("converted", "turned into a plan"),
                ],
                db_index=True,
                default="submitted",
                editable=False,
                max_length=11,
                verbose_name="status",
            ),
        ),
        migrations.AddConstraint(
            model_name="idea",
            constraint=models.CheckConstraint(
                condition=models.Q(
                    ("scored_at__isnull", False), models.Q(("state", "scored"), _negated=True), _connector="OR"
                ),
                name="idea_scored_before_the_council",
            ),
        ),
    ]
