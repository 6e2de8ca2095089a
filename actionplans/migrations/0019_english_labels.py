"""Labels, help texts and choices in plain English. No table changes."""

from django.db import migrations

from core.db.labels import AlterLabels


class Migration(migrations.Migration):
    dependencies = [
        ("actionplans", "0018_repair_dates_and_leftovers"),
    ]

    operations = [
        AlterLabels(
            fields={
                "actionplan.from_source": {"verbose_name": "based on (source)"},
                "actionplan.sections": {"verbose_name": "sectors"},
                "actionplan.state": {
                    "choices": [
                        ("draft", "draft"),
                        ("proposed", "proposed"),
                        ("approved", "approved"),
                        ("running", "in progress"),
                        ("completed", "completed"),
                        ("closed", "closed"),
                        ("stopped", "stopped"),
                    ],
                    "verbose_name": "status",
                },
                "activity.after_year": {
                    "choices": [("goes_on", "continues next year"), ("ends", "ends with the year")],
                    "verbose_name": "after year end",
                },
                "activity.continues": {"verbose_name": "continued from"},
                "baseline.in_force_on": {"verbose_name": "effective date"},
                "evidence.entry": {"verbose_name": "progress report"},
                "funding.approved": {"verbose_name": "approved (rials)"},
                "funding.ended_because": {"verbose_name": "reason for stopping payments"},
                "funding.ended_on": {"verbose_name": "payments stopped on"},
                "funding.kind": {"verbose_name": "type"},
                "funding.pledged": {"verbose_name": "pledged (rials)"},
                "funding.subject": {"verbose_name": "purpose"},
                "funding.subject_en": {"verbose_name": "purpose in English"},
                "historicalactionplan.from_source": {"verbose_name": "based on (source)"},
                "historicalactionplan.state": {
                    "choices": [
                        ("draft", "draft"),
                        ("proposed", "proposed"),
                        ("approved", "approved"),
                        ("running", "in progress"),
                        ("completed", "completed"),
                        ("closed", "closed"),
                        ("stopped", "stopped"),
                    ],
                    "verbose_name": "status",
                },
                "historicalactivity.after_year": {
                    "choices": [("goes_on", "continues next year"), ("ends", "ends with the year")],
                    "verbose_name": "after year end",
                },
                "historicalactivity.continues": {"verbose_name": "continued from"},
                "historicalfunding.approved": {"verbose_name": "approved (rials)"},
                "historicalfunding.ended_because": {"verbose_name": "reason for stopping payments"},
                "historicalfunding.ended_on": {"verbose_name": "payments stopped on"},
                "historicalfunding.kind": {"verbose_name": "type"},
                "historicalfunding.pledged": {"verbose_name": "pledged (rials)"},
                "historicalfunding.subject": {"verbose_name": "purpose"},
                "historicalfunding.subject_en": {"verbose_name": "purpose in English"},
                "historicalindicator.measure": {"verbose_name": "counted automatically"},
                "indicator.measure": {"verbose_name": "counted automatically"},
                "leadreport.entry": {"verbose_name": "progress report"},
                "leadreport.percent": {"verbose_name": "percent complete"},
                "leadreport.state": {
                    "choices": [
                        ("sent", "sent"),
                        ("taken", "accepted"),
                        ("passed", "dismissed"),
                        ("withdrawn", "withdrawn"),
                    ],
                    "verbose_name": "status",
                },
                "monthlock.is_locked": {"verbose_name": "month closed"},
                "payment.amount": {"verbose_name": "amount (rials)"},
                "payment.funding": {"verbose_name": "budget"},
                "planproposal.act": {"verbose_name": "action"},
                "progressentry.fall_reason": {"verbose_name": "reason for the decrease"},
                "progressentry.percent": {"verbose_name": "percent complete"},
                "supervisionvisit.is_file_public": {"verbose_name": "public file"},
                "supervisionvisit.visited_on": {"verbose_name": "visit date"},
                "verification.entry": {"verbose_name": "progress report"},
                "verification.verdict": {"verbose_name": "verification result"},
            },
            options={
                "baseline": {"verbose_name": "approved version", "verbose_name_plural": "approved versions"},
                "baselineactivity": {
                    "verbose_name": "activity in an approved version",
                    "verbose_name_plural": "activities in an approved version",
                },
                "baselinetarget": {
                    "verbose_name": "target in an approved version",
                    "verbose_name_plural": "targets in an approved version",
                },
                "baselinewords": {
                    "verbose_name": "wording of an approved version",
                    "verbose_name_plural": "wording of an approved version",
                },
                "funding": {
                    "permissions": [("propose_funding", "Can propose a pledge to the council")],
                    "verbose_name": "budget",
                    "verbose_name_plural": "budget",
                },
                "historicalfunding": {"verbose_name": "historical budget", "verbose_name_plural": "historical budget"},
                "leadreport": {
                    "verbose_name": "report from a lead institution",
                    "verbose_name_plural": "reports from lead institutions",
                },
                "monthlock": {
                    "permissions": [("lock_month", "Can close a month"), ("unlock_month", "Can reopen a month")],
                    "verbose_name": "monthly close",
                    "verbose_name_plural": "monthly closes",
                },
                "paymentreversal": {"verbose_name": "payment reversal", "verbose_name_plural": "payment reversals"},
                "progressentry": {"verbose_name": "progress report", "verbose_name_plural": "progress reports"},
            },
            constraints={
                "actionplan.actionplan_number_once_a_year": "The year already has a plan with this number.",
                "actionplan.actionplan_weight_within_0_100": "The weight must be between 0 and 100.",
                "activity.activity_number_once_a_plan": "The plan already has an activity with this number.",
                "activity.activity_start_before_finish": "The finish date must be on or after the start date.",
                "activity.activity_weight_within_0_100": "The weight must be between 0 and 100.",
                "funding.funding_approved_has_decision": "An amount can be approved only by an adopted decision.",
                "funding.funding_pledged_positive": "The amount must be a whole number of rials greater than zero.",
                "indicator.indicator_number_once_a_plan": "The plan already has an indicator with this number.",
                "leadreport.leadreport_passed_over_with_a_word": "Write a reply telling the sender why.",
                "leadreport.leadreport_percent_within_0_100": "Progress must be between 0 and 100 percent.",
                "monthlock.monthlock_unlock_has_reason": "Give a reason for reopening the month.",
                "payment.payment_amount_positive": "The amount must be a whole number of rials greater than zero.",
                "paymentreversal.paymentreversal_has_reason": "Give a reason for reversing the payment.",
                "planproposal.planproposal_once": "This decision already includes the plan.",
                "progressentry.progressentry_percent_within_0_100": "Progress must be between 0 and 100 percent.",
                "verification.verification_has_its_figure": "A verified report must have a percentage between 0 and 100. A returned report cannot have one.",
                "verification.verification_return_has_reason": "Give a reason for returning the report, so that it can be corrected.",
            },
        ),
    ]
