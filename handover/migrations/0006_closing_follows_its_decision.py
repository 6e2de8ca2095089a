"""The handover is closed on the day of its decision. That day may follow a recorded correction, and does so here."""

from django.db import migrations

from filing.append_only import AllowCorrections


def follow_decision(apps, _schema_editor):
    corrections = apps.get_model("filing", "ValueCorrection").objects
    for closing in apps.get_model("handover", "HandoverClosing").objects.filter(state="closed"):
        decision = closing.decision
        cause = (
            corrections.filter(model="council.decision", row_id=decision.pk, field="adopted_on").order_by("pk").last()
        )
        if cause and decision.adopted_on != closing.closed_on:
            corrections.create(
                model="handover.handoverclosing",
                object_key=f"closing/{decision.number}",
                row_id=closing.pk,
                field="closed_on",
                former=closing.closed_on.isoformat(),
                value=decision.adopted_on.isoformat(),
                reason=cause.reason,
                by_id=cause.by_id,
            )
            closing.closed_on = decision.adopted_on
            closing.save(update_fields=["closed_on"])


class Migration(migrations.Migration):
    dependencies = [("handover", "0005_criteria_with_counts"), ("filing", "0005_corrected_slips")]

    operations = [
        AllowCorrections(
            "HandoverClosing",
            columns=["closed_on"],
            when="OLD.state = 'closed'",
            message="a closed hand-over never changes",
        ),
        migrations.RunPython(follow_decision, migrations.RunPython.noop),
    ]
