"""Labels, help texts and choices in plain English. No table changes."""

from django.db import migrations

from core.db.labels import AlterLabels


class Migration(migrations.Migration):
    dependencies = [
        ("handover", "0006_closing_follows_its_decision"),
    ]

    operations = [
        AlterLabels(
            fields={
                "assessment.criterion": {"verbose_name": "handover criterion"},
                "assessment.note": {"verbose_name": "reason for this score"},
                "criterion.counted": {"verbose_name": "counted automatically"},
                "criterion.measure": {"verbose_name": "what is assessed"},
                "criterion.measure_en": {"verbose_name": "what is assessed, in English"},
                "criterion.must_have": {"verbose_name": "required"},
                "criterion.order": {"verbose_name": "position in the list"},
                "criterion.source": {"verbose_name": "origin"},
                "criterion.source_en": {"verbose_name": "origin, in English"},
                "criterion.threshold": {"verbose_name": "pass score"},
                "duty.due_on": {"verbose_name": "handover deadline"},
                "duty.holder": {"verbose_name": "current owner (institution)"},
                "duty.holder_seat": {"verbose_name": "current owner (seat)"},
                "duty.receiver": {"verbose_name": "receiving network"},
                "duty.returned_because": {"verbose_name": "reason for return"},
                "duty.shadowing_on": {"verbose_name": "done jointly since"},
                "duty.state": {
                    "choices": [
                        ("planned", "planned"),
                        ("shadowing", "done jointly"),
                        ("transferred", "handed over, awaiting acceptance"),
                        ("accepted", "accepted"),
                    ],
                    "verbose_name": "status",
                },
                "duty.title": {"verbose_name": "task"},
                "duty.title_en": {"verbose_name": "task in English"},
                "duty.transferred_on": {"verbose_name": "handed over on"},
                "export.missing": {"verbose_name": "missing files"},
                "export.state": {
                    "choices": [
                        ("waiting", "queued"),
                        ("running", "in preparation"),
                        ("done", "ready"),
                        ("failed", "stopped"),
                    ],
                    "verbose_name": "status",
                },
                "export.total": {"verbose_name": "total"},
                "handoverclosing.closed_on": {"verbose_name": "handed over on"},
                "handoverclosing.exception": {"verbose_name": "exception stated in the decision"},
                "handoverclosing.state": {"verbose_name": "status"},
                "networkofficer.role": {
                    "choices": [
                        ("secretary", "network secretary"),
                        ("chair", "chair of the network’s board"),
                        ("board", "member of the network’s board"),
                    ]
                },
                "networkofficer.valid_from": {"verbose_name": "start date"},
                "networkofficer.valid_to": {"verbose_name": "end date"},
            },
            options={
                "assessment": {"permissions": [("assess_criterion", "Can assess handover criteria")]},
                "assessmentevidence": {
                    "verbose_name": "assessment evidence",
                    "verbose_name_plural": "assessment evidence",
                },
                "criterion": {
                    "permissions": [("confirm_criterion", "Can record the council’s confirmation of criteria")],
                    "verbose_name": "handover criterion",
                    "verbose_name_plural": "handover criteria",
                },
                "duty": {
                    "permissions": [("transfer_duty", "Can hand over tasks to a network")],
                    "verbose_name": "handover task",
                    "verbose_name_plural": "handover tasks",
                },
                "export": {
                    "permissions": [
                        ("export_portal", "Can export all data and files"),
                        ("read_pack", "Can open the handover export"),
                    ],
                    "verbose_name": "full export",
                    "verbose_name_plural": "full exports",
                },
                "handoverclosing": {
                    "permissions": [("propose_closing", "Can propose the handover sign-off to the council")],
                    "verbose_name": "handover sign-off",
                    "verbose_name_plural": "handover sign-offs",
                },
                "networkofficer": {"verbose_name": "network officer", "verbose_name_plural": "network officers"},
                "roletransfer": {
                    "permissions": [("transfer_role", "Can transfer roles from one person to another")],
                    "verbose_name": "role transfer",
                    "verbose_name_plural": "role transfers",
                },
            },
            constraints={
                "assessment.assessment_score_within_0_4": "The score must be a whole number from 0 to 4.",
                "criterion.criterion_threshold_within_1_4": "The pass score must be 1, 2, 3 or 4. Leave it blank if unknown.",
                "criterion.criterion_weight_within_0_100": "The weight must be greater than 0 and no more than 100.",
                "duty.duty_not_accepted_by_its_giver": "You handed over this task, so someone else in the network must accept it.",
                "duty.duty_of_one_holder": "Choose the task’s current owner: either an institution or a seat.",
                "handoverclosing.handoverclosing_once": "The handover has already been signed off.",
                "networkofficer.networkofficer_from_before_to": "The end date cannot be before the start date.",
                "networkofficer.networkofficer_once_at_a_time": "This person already represents the network.",
            },
        ),
    ]
