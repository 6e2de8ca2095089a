"""On PostgreSQL a verdict finds its report by the key.

Asked for a row that is ``NOT is_seen``, the planner takes the index of waiting reports when none waited at its last
count, and reads all of it for each verdict. ``IS NOT TRUE`` says the same and fits no such index.
"""

from django.db import migrations

MARK = """
CREATE OR REPLACE FUNCTION actionplans_verification_seen() RETURNS trigger AS $$ BEGIN
UPDATE actionplans_progressentry SET is_seen = TRUE WHERE id = NEW.entry_id AND is_seen IS NOT TRUE;
UPDATE actionplans_indicatorreading SET is_seen = TRUE WHERE id = NEW.reading_id AND is_seen IS NOT TRUE;
RETURN NULL; END $$ LANGUAGE plpgsql
"""


def mark_by_key(_apps, schema_editor):
    if schema_editor.connection.vendor == "postgresql":
        schema_editor.execute(MARK)


class Migration(migrations.Migration):
    dependencies = [("actionplans", "0015_seen_reports")]

    operations = [migrations.RunPython(mark_by_key, migrations.RunPython.noop)]
