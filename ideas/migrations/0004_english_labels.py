"""Labels, help texts and choices in plain English. No table changes."""

from django.db import migrations

from core.db.labels import AlterLabels


class Migration(migrations.Migration):
    dependencies = [
        ("ideas", "0003_plain_words"),
    ]

    operations = [
        AlterLabels(
            fields={
                "historicalideacall.closes_on": {"verbose_name": "closing date"},
                "historicalideacall.opens_on": {"verbose_name": "opening date"},
                "historicalideacall.slug": {
                    "help_text": "Used in the page’s URL. Latin letters, digits and hyphens only."
                },
                "historicalideacall.text": {"verbose_name": "what we are looking for"},
                "historicalideacall.text_en": {"verbose_name": "what we are looking for, in English"},
                "historicalideacall.weight_cost": {"verbose_name": "cost weight"},
                "historicalideacall.weight_effect": {"verbose_name": "impact weight"},
                "historicalideacall.weight_feasibility": {"verbose_name": "feasibility weight"},
                "historicalideacall.weight_fit": {"verbose_name": "fit weight"},
                "idea.answer": {"verbose_name": "answer"},
                "idea.contact": {"verbose_name": "email or mobile number"},
                "idea.converted_at": {"verbose_name": "turned into a plan at"},
                "idea.expected_effect": {"verbose_name": "expected impact"},
                "idea.is_named": {"verbose_name": "the submitter may be named publicly once the idea is adopted"},
                "idea.language": {"verbose_name": "message language"},
                "idea.name": {"verbose_name": "submitter’s name"},
                "idea.problem": {"verbose_name": "problem"},
                "idea.question": {"verbose_name": "question asked"},
                "idea.reason": {"verbose_name": "reason for declining"},
                "idea.scored_at": {"verbose_name": "scoring completed at"},
                "idea.sections": {"verbose_name": "sectors"},
                "idea.solution": {"verbose_name": "solution"},
                "idea.state": {
                    "choices": [
                        ("submitted", "submitted"),
                        ("asked", "awaiting the submitter’s reply"),
                        ("screened", "passed screening, being scored"),
                        ("scored", "scored"),
                        ("shortlisted", "shortlisted for the council"),
                        ("adopted", "adopted"),
                        ("rejected", "declined"),
                        ("converted", "turned into a plan"),
                    ],
                    "verbose_name": "status",
                },
                "idea.title": {"verbose_name": "idea title"},
                "ideacall.closes_on": {"verbose_name": "closing date"},
                "ideacall.opens_on": {"verbose_name": "opening date"},
                "ideacall.sections": {"verbose_name": "sectors"},
                "ideacall.slug": {"help_text": "Used in the page’s URL. Latin letters, digits and hyphens only."},
                "ideacall.text": {"verbose_name": "what we are looking for"},
                "ideacall.text_en": {"verbose_name": "what we are looking for, in English"},
                "ideacall.weight_cost": {"verbose_name": "cost weight"},
                "ideacall.weight_effect": {"verbose_name": "impact weight"},
                "ideacall.weight_feasibility": {"verbose_name": "feasibility weight"},
                "ideacall.weight_fit": {"verbose_name": "fit weight"},
                "ideadraft.contact": {"verbose_name": "email or mobile number"},
                "ideadraft.created_at": {"verbose_name": "started at"},
                "ideadraft.payload": {"verbose_name": "entered data"},
                "ideadraft.touched_at": {"verbose_name": "last changed at"},
                "ideaproposal.act": {"choices": [("adopt", "adopt"), ("reject", "decline")], "verbose_name": "action"},
                "ideaproposal.reason": {"verbose_name": "reason shown to the submitter"},
                "ideascore.conflict": {"verbose_name": "nature of the conflict"},
                "ideascore.effect": {"verbose_name": "impact"},
                "ideascore.is_final": {"verbose_name": "all scores received; can no longer be changed"},
            },
            options={
                "idea": {
                    "permissions": [
                        ("screen_idea", "Can screen ideas, assign scorers and reject ideas"),
                        ("score_idea", "Can score ideas"),
                        ("shortlist_idea", "Can put ideas to the council"),
                        ("convert_idea", "Can turn adopted ideas into plans"),
                    ]
                },
                "ideaattachment": {"verbose_name": "idea attachment", "verbose_name_plural": "idea attachments"},
                "ideadraft": {"verbose_name": "draft idea", "verbose_name_plural": "draft ideas"},
                "ideascore": {"verbose_name": "idea score", "verbose_name_plural": "idea scores"},
            },
            constraints={
                "idea.idea_by_a_firm_or_a_person": "Enter the firm, or the person’s name and contact details.",
                "ideacall.ideacall_days_in_order": "The closing date cannot be before the opening date.",
                "ideacall.ideacall_no_weight_below_0": "The weight must be between 0 and 100.",
                "ideacall.ideacall_weights_sum_to_100": "The four weights must add up to 100.",
                "ideaproposal.ideaproposal_once": "This decision already includes the idea.",
                "ideaproposal.ideaproposal_rejects_with_reason": "Enter a reason. The submitter will see it.",
                "ideascore.ideascore_once_a_scorer": "This person has already been asked about the idea.",
            },
        ),
    ]
