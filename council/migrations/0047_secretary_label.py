"""The secretary's role in the words of the pages. No table changes."""

from django.db import migrations

from core.db.labels import AlterLabels

ROLES = [
    ("chair", "chair"),
    ("deputy", "deputy for small industries"),
    ("secretary", "secretary (facilitator)"),
    ("support", "support institution"),
    ("actor", "cluster stakeholder"),
    ("supervisor", "technical supervisor"),
    ("observer", "observer"),
]


class Migration(migrations.Migration):
    dependencies = [("council", "0046_institution_contact")]

    operations = [
        AlterLabels(
            fields={
                "historicalseat.role": {"choices": ROLES},
                "seat.role": {"choices": ROLES},
                "seatelection.role": {"choices": ROLES},
            },
        ),
    ]
