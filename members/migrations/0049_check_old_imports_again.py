"""Import jobs of release 0.8.0 and earlier describe their sheets and questions in shapes that no page reads now."""

from django.db import migrations


def is_outdated(findings):
    sheets = findings.get("sheets")
    similar_rows = (findings.get("questions") or {}).get("alike", [])
    has_current_sheets = sheets is not None and all({"title", "top"} <= sheet.keys() for sheet in sheets)
    has_current_questions = all("row_key" in row for row in similar_rows)
    return not (has_current_sheets and has_current_questions)


def forget_outdated_findings(apps, schema_editor):
    """The worker checks a waiting file again. One that has ended keeps its counts, preview and errors."""
    jobs = apps.get_model("members", "ImportJob").objects.using(schema_editor.connection.alias)
    for job in jobs.filter(findings__isnull=False):
        if not job.findings or not is_outdated(job.findings):
            continue
        if job.state in ("matching", "ready"):
            jobs.filter(pk=job.pk).update(state="checking", done=0, claimed_at=None, findings=None)
        else:
            jobs.filter(pk=job.pk).update(findings=job.findings | {"sheets": [], "questions": {}})


class Migration(migrations.Migration):
    dependencies = [("members", "0048_approval_job")]

    operations = [migrations.RunPython(forget_outdated_findings, migrations.RunPython.noop)]
