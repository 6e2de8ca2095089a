"""Labels, help texts and choices in plain English. No table changes."""

from django.db import migrations

from core.db.labels import AlterLabels


class Migration(migrations.Migration):
    dependencies = [
        ("market", "0013_tenders_follow_their_cases"),
    ]

    operations = [
        AlterLabels(
            fields={
                "answerpartner.answer": {"verbose_name": "bid"},
                "answerpartner.share": {"verbose_name": "share (percent)"},
                "answerpartner.task": {"verbose_name": "part of the work"},
                "casefigures.added": {"verbose_name": "cases added"},
                "casefigures.document": {"verbose_name": "statistics"},
                "casefigures.made_at": {"verbose_name": "published at"},
                "casefigures.made_by": {"verbose_name": "published by"},
                "casereason.is_in_use": {"verbose_name": "shown in the form"},
                "finding.agenda_item": {"verbose_name": "agenda item"},
                "finding.closing_entry": {"verbose_name": "supporting progress report"},
                "finding.closing_note": {"verbose_name": "how it was resolved"},
                "finding.closing_reading": {"verbose_name": "supporting indicator reading"},
                "finding.identified_on": {"verbose_name": "identified on"},
                "finding.kind": {"verbose_name": "type"},
                "finding.origin": {"verbose_name": "identified in"},
                "finding.owner_institution": {"verbose_name": "owner (institution)"},
                "finding.owner_seat": {"verbose_name": "owner (seat)"},
                "finding.rejected_because": {"verbose_name": "reason for rejection"},
                "finding.section": {
                    "help_text": "Leave blank if it applies to the whole cluster.",
                    "verbose_name": "sector",
                },
                "finding.severity": {"verbose_name": "importance"},
                "finding.source_text": {
                    "help_text": "The title of the study, or what was said. A firm’s statements are not shown publicly.",
                    "verbose_name": "reference",
                },
                "finding.source_text_en": {"verbose_name": "reference, in English"},
                "finding.state": {"verbose_name": "status"},
                "finding.text": {"verbose_name": "description of the finding"},
                "finding.text_en": {"verbose_name": "description of the finding, in English"},
                "historicalfinding.agenda_item": {"verbose_name": "agenda item"},
                "historicalfinding.closing_entry": {"verbose_name": "supporting progress report"},
                "historicalfinding.closing_note": {"verbose_name": "how it was resolved"},
                "historicalfinding.closing_reading": {"verbose_name": "supporting indicator reading"},
                "historicalfinding.identified_on": {"verbose_name": "identified on"},
                "historicalfinding.kind": {"verbose_name": "type"},
                "historicalfinding.origin": {"verbose_name": "identified in"},
                "historicalfinding.owner_institution": {"verbose_name": "owner (institution)"},
                "historicalfinding.owner_seat": {"verbose_name": "owner (seat)"},
                "historicalfinding.rejected_because": {"verbose_name": "reason for rejection"},
                "historicalfinding.section": {
                    "help_text": "Leave blank if it applies to the whole cluster.",
                    "verbose_name": "sector",
                },
                "historicalfinding.severity": {"verbose_name": "importance"},
                "historicalfinding.source_text": {
                    "help_text": "The title of the study, or what was said. A firm’s statements are not shown publicly.",
                    "verbose_name": "reference",
                },
                "historicalfinding.source_text_en": {"verbose_name": "reference, in English"},
                "historicalfinding.state": {"verbose_name": "status"},
                "historicalfinding.text": {"verbose_name": "description of the finding"},
                "historicalfinding.text_en": {"verbose_name": "description of the finding, in English"},
                "need.amount": {"verbose_name": "purchase amount in rials"},
                "need.band": {
                    "choices": [
                        ("unsaid", "not stated"),
                        ("up_to_1", "up to 1 billion rials"),
                        ("up_to_5", "1 to 5 billion rials"),
                        ("up_to_20", "5 to 20 billion rials"),
                        ("up_to_100", "20 to 100 billion rials"),
                        ("over_100", "over 100 billion rials"),
                    ]
                },
                "need.capabilities": {"verbose_name": "required capabilities"},
                "need.city": {"verbose_name": "delivery city"},
                "need.contact": {"verbose_name": "contact for questions (visible to member firms only)"},
                "need.deadline": {"verbose_name": "bid deadline"},
                "need.notice_url": {"verbose_name": "link to the notice"},
                "need.outcome": {
                    "choices": [
                        ("local", "bought from a member firm"),
                        ("outside", "bought elsewhere"),
                        ("cancelled", "not bought"),
                        ("unknown", "unknown"),
                    ]
                },
                "need.place": {"verbose_name": "delivery location"},
                "need.place_en": {"verbose_name": "delivery location in English"},
                "need.questions_until": {"verbose_name": "deadline for questions"},
                "need.sections": {"verbose_name": "sectors"},
                "need.setad_number": {"verbose_name": "Setad request number"},
                "need.state": {
                    "choices": [
                        ("draft", "draft"),
                        ("open", "open for bids"),
                        ("closed", "closed"),
                        ("decided", "decided"),
                        ("withdrawn", "withdrawn"),
                    ],
                    "verbose_name": "status",
                },
                "need.supplier_place": {"verbose_name": "supplier’s location"},
                "need.text": {"verbose_name": "requirements"},
                "need.text_en": {"verbose_name": "requirements in English"},
                "needaddendum.deadline": {"verbose_name": "bid deadline"},
                "needaddendum.need": {"verbose_name": "buyer request"},
                "needanswer.filed_at": {"verbose_name": "reported at"},
                "needanswer.filed_by": {"verbose_name": "reported by"},
                "needanswer.need": {"verbose_name": "buyer request"},
                "needanswer.state": {"verbose_name": "status"},
                "needanswer.text": {"verbose_name": "your bid"},
                "needletters.is_on": {"verbose_name": "receives request alerts"},
                "needquestion.need": {"verbose_name": "buyer request"},
                "procurementcase.able_members": {"verbose_name": "number of members"},
                "procurementcase.batch": {"verbose_name": "first published in"},
                "procurementcase.buyer": {"verbose_name": "buying institution"},
                "procurementcase.checked_at": {"verbose_name": "reviewed at"},
                "procurementcase.checked_supply": {
                    "choices": [("yes", "yes"), ("no", "no"), ("unknown", "unknown")],
                    "verbose_name": "members could have supplied it, as reviewed",
                },
                "procurementcase.claimed_supply": {
                    "choices": [("yes", "yes"), ("no", "no"), ("unknown", "unknown")],
                    "verbose_name": "could firms in the cluster have supplied it",
                },
                "procurementcase.filed_at": {"verbose_name": "reported at"},
                "procurementcase.filed_by": {"verbose_name": "reported by"},
                "procurementcase.firm": {"verbose_name": "reporting firm"},
                "procurementcase.firm_agrees": {"verbose_name": "the firm may be named if the case is made public"},
                "procurementcase.institution": {"verbose_name": "reporting institution"},
                "procurementcase.names_buyer": {"verbose_name": "the buyer may be named publicly"},
                "procurementcase.names_firm": {"verbose_name": "the firm may be named publicly"},
                "procurementcase.need_number": {"verbose_name": "Setad request number"},
                "procurementcase.note": {"verbose_name": "reviewer’s note"},
                "procurementcase.rejected_because": {"verbose_name": "reason for rejection"},
                "procurementcase.released_at": {"verbose_name": "made public at"},
                "procurementcase.state": {
                    "choices": [
                        ("submitted", "submitted"),
                        ("checked", "reviewed"),
                        ("counted", "counted"),
                        ("rejected", "rejected"),
                    ],
                    "verbose_name": "status",
                },
                "procurementcase.winner": {
                    "choices": [
                        ("local", "from this province"),
                        ("other_province", "from another province"),
                        ("abroad", "from another country"),
                        ("cancelled", "no one: the purchase was cancelled"),
                        ("unknown", "unknown"),
                    ]
                },
            },
            options={
                "answerpartner": {"verbose_name": "bid partner", "verbose_name_plural": "bid partners"},
                "caseevidence": {"verbose_name": "case evidence", "verbose_name_plural": "case evidence"},
                "casefigures": {
                    "permissions": [("publish_casefigures", "Can publish outside purchase statistics")],
                    "verbose_name": "published statistics",
                    "verbose_name_plural": "published statistics",
                },
                "casereason": {"verbose_name": "purchase reason", "verbose_name_plural": "purchase reasons"},
                "findingplan": {"verbose_name": "linked plan", "verbose_name_plural": "linked plans"},
                "need": {"verbose_name": "buyer request", "verbose_name_plural": "buyer requests"},
                "needaddendum": {"verbose_name": "request addendum", "verbose_name_plural": "request addenda"},
                "needanswer": {"verbose_name": "bid", "verbose_name_plural": "bids"},
                "needletters": {
                    "verbose_name": "firm’s request alert preference",
                    "verbose_name_plural": "firms’ request alert preferences",
                },
                "procurementcase": {
                    "permissions": [
                        ("file_case", "Can report outside purchases on behalf of the secretariat"),
                        ("check_case", "Can review outside purchases"),
                        ("decide_case", "Can count and reject outside purchases"),
                        ("release_case", "Can make names in outside purchases public"),
                    ],
                    "verbose_name": "outside purchase",
                    "verbose_name_plural": "outside purchases",
                },
            },
            constraints={
                "finding.finding_agenda_item_of_a_meeting": "Choose an agenda item only if the finding came from a meeting.",
                "finding.finding_one_owner": "A finding’s owner can be a seat or an institution, but not both.",
                "finding.finding_says_its_source": "Say where it was identified: give the study, the statement or an agenda item.",
                "findingplan.findingplan_once": "This plan is already linked.",
                "procurementcase.case_amount_above_0": "The amount must be a whole number of rials greater than zero.",
                "procurementcase.case_supply_names_how_many": "Enter how many members could have supplied it (at least one).",
            },
        ),
    ]
