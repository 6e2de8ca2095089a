"""Labels, help texts and choices in plain English. No table changes."""

from django.db import migrations

from core.db.labels import AlterLabels


class Migration(migrations.Migration):
    dependencies = [
        ("editions", "0005_taken_back"),
    ]

    operations = [
        AlterLabels(
            fields={
                "editionfile.edition": {"verbose_name": "annual report"},
                "editionfile.kind": {"verbose_name": "type"},
                "editionjob.edition": {"verbose_name": "annual report"},
                "editionjob.state": {
                    "choices": [
                        ("waiting", "queued"),
                        ("running", "in preparation"),
                        ("done", "ready"),
                        ("failed", "stopped"),
                    ],
                    "verbose_name": "status",
                },
                "editionnote.edition": {"verbose_name": "annual report"},
                "editionnote.kind": {
                    "choices": [
                        ("unverified", "an unverified report"),
                        ("behind", "a plan more than ten points behind"),
                    ],
                    "verbose_name": "subject",
                },
                "takenbackedition.edition": {"verbose_name": "annual report"},
                "yearedition.as_of": {"verbose_name": "figures as of"},
                "yearedition.decision": {"verbose_name": "decision to publish"},
                "yearedition.erratum_en": {"verbose_name": "English version"},
                "yearedition.frozen_at": {"verbose_name": "finalised at"},
                "yearedition.number": {"verbose_name": "annual report"},
                "yearedition.place": {"verbose_name": "position in the chain"},
                "yearedition.previous": {"verbose_name": "SHA-256 of the previous report"},
                "yearedition.seal": {"verbose_name": "latest audit checksum"},
                "yearedition.state": {
                    "choices": [
                        ("draft", "in preparation"),
                        ("frozen", "final"),
                        ("published", "published"),
                        ("superseded", "superseded"),
                    ],
                    "verbose_name": "status",
                },
            },
            options={
                "editionfile": {"verbose_name": "annual report file", "verbose_name_plural": "annual report files"},
                "editionjob": {
                    "verbose_name": "annual report finalisation",
                    "verbose_name_plural": "annual report finalisations",
                },
                "editionnote": {"verbose_name": "annual report note", "verbose_name_plural": "annual report notes"},
                "takenbackedition": {
                    "verbose_name": "withdrawn annual report",
                    "verbose_name_plural": "withdrawn annual reports",
                },
                "yearedition": {
                    "permissions": [
                        ("freeze_edition", "Can prepare and finalise an annual report"),
                        ("propose_edition", "Can propose publishing an annual report to the council"),
                    ],
                    "verbose_name": "annual report",
                    "verbose_name_plural": "annual reports",
                },
            },
            constraints={
                "editionnote.editionnote_says_why": "Enter the reason and the corrective action.",
                "takenbackedition.takenbackedition_has_reason": "Give a reason for undoing this.",
                "yearedition.yearedition_later_one_says_what_changed": "Explain what this version corrects and why.",
                "yearedition.yearedition_one_draft_a_year": "An annual report is already being prepared for this year.",
            },
        ),
    ]
