"""Marks bids of former members, stores corrections of tenders, and lets a released case withhold its amount."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("market", "0011_joint_answers"),
    ]

    operations = [
        migrations.RemoveConstraint(
            model_name="needaddendum",
            name="needaddendum_says_something",
        ),
        migrations.AddField(
            model_name="answerpartner",
            name="former_member",
            field=models.BooleanField(
                db_default=False,
                default=False,
                editable=False,
                verbose_name="not a member when the outcome was recorded",
            ),
        ),
        migrations.AddField(
            model_name="needaddendum",
            name="corrections",
            field=models.JSONField(blank=True, editable=False, null=True, verbose_name="corrections"),
        ),
        migrations.AddField(
            model_name="needanswer",
            name="former_member",
            field=models.BooleanField(
                db_default=False,
                default=False,
                editable=False,
                verbose_name="not a member when the outcome was recorded",
            ),
        ),
        migrations.AddField(
            model_name="procurementcase",
            name="amount_withheld",
            field=models.BooleanField(db_default=False, default=False, editable=False, verbose_name="amount withheld"),
        ),
        migrations.AddConstraint(
            model_name="needaddendum",
            constraint=models.CheckConstraint(
                condition=models.Q(
                    models.Q(("text", ""), _negated=True),
                    ("deadline__isnull", False),
                    ("corrections__isnull", False),
                    _connector="OR",
                ),
                name="needaddendum_not_empty",
            ),
        ),
    ]
