"""Labels, help texts and choices in plain English. No table changes."""

from django.db import migrations

from core.db.labels import AlterLabels


class Migration(migrations.Migration):
    dependencies = [
        ("filing", "0009_import_batches"),
    ]

    operations = [
        AlterLabels(
            fields={
                "seal.count": {"verbose_name": "entries"},
                "seal.first_id": {"verbose_name": "first entry"},
                "seal.last_id": {"verbose_name": "last entry"},
                "seal.sealed_at": {"verbose_name": "checksum recorded at"},
                "statechange.model": {"verbose_name": "record type"},
                "statechange.new": {"verbose_name": "new status"},
                "statechange.object_key": {"verbose_name": "record"},
                "statechange.old": {"verbose_name": "previous status"},
                "statechange.why": {"verbose_name": "reason"},
                "valuecorrection.field": {"verbose_name": "item"},
                "valuecorrection.former": {"verbose_name": "previous value"},
                "valuecorrection.model": {"verbose_name": "record type"},
                "valuecorrection.object_key": {"verbose_name": "record"},
                "valuecorrection.value": {"verbose_name": "correct value"},
            },
            options={
                "listword": {"verbose_name": "spreadsheet term", "verbose_name_plural": "spreadsheet terms"},
                "seal": {"verbose_name": "audit checksum", "verbose_name_plural": "audit checksums"},
                "statechange": {"verbose_name": "audit log entry", "verbose_name_plural": "audit log"},
                "storedfile": {"verbose_name": "file", "verbose_name_plural": "files"},
                "valuecorrection": {"verbose_name": "correction", "verbose_name_plural": "corrections"},
            },
            constraints={"valuecorrection.valuecorrection_has_reason": "Give a reason for the correction."},
        ),
    ]
