"""Labels, help texts and choices in plain English. No table changes."""

from django.db import migrations

from core.db.labels import AlterLabels


class Migration(migrations.Migration):
    dependencies = [
        ("members", "0028_enquiry_replies"),
    ]

    operations = [
        AlterLabels(
            fields={
                "capability.other_words": {
                    "help_text": "Everyday terms, separated by commas. They are used to match tender notices.",
                    "verbose_name": "synonyms",
                },
                "capability.parent": {"verbose_name": "parent capability"},
                "capability.section": {
                    "help_text": "Requests for this capability are listed under this sector. If left blank, the parent capability’s sector is used.",
                    "verbose_name": "sector",
                },
                "enquiry.contact": {"verbose_name": "reply address"},
                "exportjob.done": {"verbose_name": "rows processed"},
                "exportjob.kind": {"verbose_name": "list type"},
                "exportjob.state": {
                    "choices": [
                        ("waiting", "queued"),
                        ("running", "in preparation"),
                        ("done", "ready"),
                        ("failed", "stopped"),
                    ],
                    "verbose_name": "status",
                },
                "firm.about_en": {"verbose_name": "description of the firm in English"},
                "firm.contact_email": {"verbose_name": "contact email (never public)"},
                "firm.founded": {"verbose_name": "year founded"},
                "firm.is_listed": {"verbose_name": "list the firm’s name in the public directory"},
                "firm.language": {"verbose_name": "message language"},
                "firm.legal_kind": {
                    "choices": [("company", "company (with national ID)"), ("guild", "licensed shop")],
                    "verbose_name": "legal type",
                },
                "firm.licence_number": {"verbose_name": "business licence number"},
                "firm.national_id": {"verbose_name": "company national ID"},
                "firm.public_phone": {"verbose_name": "phone for customers"},
                "firm.sections": {"verbose_name": "sectors"},
                "firm.shows_about": {"verbose_name": "show description publicly"},
                "firm.shows_capabilities": {"verbose_name": "show capabilities publicly"},
                "firm.shows_city": {"verbose_name": "show city publicly"},
                "firm.shows_phone": {"verbose_name": "show phone for customers publicly"},
                "firm.shows_sections": {"verbose_name": "show sectors publicly"},
                "firm.shows_size": {"verbose_name": "show size publicly"},
                "firm.shows_website": {"verbose_name": "show website publicly"},
                "firm.state": {
                    "choices": [
                        ("draft", "draft"),
                        ("applied", "awaiting review"),
                        ("more_information", "more information requested"),
                        ("active", "active"),
                        ("rejected", "rejected"),
                        ("suspended", "suspended"),
                        ("left", "left the cluster"),
                    ],
                    "verbose_name": "status",
                },
                "firm.wants_requests": {"verbose_name": "alerts about buyer requests that the firm can supply"},
                "firmchange.message": {"verbose_name": "message sent to the firm"},
                "firmchange.reason": {"verbose_name": "reason"},
                "firmchange.state": {
                    "choices": [
                        ("pending", "awaiting review"),
                        ("accepted", "accepted"),
                        ("refused", "refused"),
                        ("withdrawn", "withdrawn"),
                    ],
                    "verbose_name": "status",
                },
                "firmdocument.kind": {
                    "choices": [
                        ("registration", "registration notice"),
                        ("licence", "business or operating licence"),
                        ("introduction", "representative’s letter of introduction"),
                        ("other", "other document"),
                    ],
                    "verbose_name": "type",
                },
                "firmdocument.removed_at": {"verbose_name": "withdrawn at"},
                "firmreturn.filed_at": {"verbose_name": "reported at"},
                "firmreturn.graduates": {"verbose_name": "of whom graduates"},
                "firmreturn.local_sales": {"verbose_name": "sales within the province, in rials"},
                "firmreturn.sales_band": {"verbose_name": "annual sales"},
                "firmreturn.women": {"verbose_name": "of whom women"},
                "firmreview.act": {
                    "choices": [
                        ("applied", "applied"),
                        ("asked", "asked for more information"),
                        ("answered", "sent the requested information"),
                        ("checked", "checked, ready for approval"),
                        ("approved", "approved"),
                        ("rejected", "rejected"),
                        ("applied_again", "reapplied"),
                        ("change_accepted", "change accepted"),
                        ("change_refused", "change rejected"),
                        ("suspended", "suspended"),
                        ("resumed", "reactivated"),
                        ("left", "left the cluster"),
                        ("reinstated", "membership restored"),
                        ("imported", "imported"),
                        ("joined", "applicant added to the existing firm"),
                    ]
                },
                "firmreview.checklist": {"verbose_name": "items checked"},
                "firmreview.message": {"verbose_name": "message sent to the firm"},
                "historicalfirm.about_en": {"verbose_name": "description of the firm in English"},
                "historicalfirm.contact_email": {"verbose_name": "contact email (never public)"},
                "historicalfirm.founded": {"verbose_name": "year founded"},
                "historicalfirm.is_listed": {"verbose_name": "list the firm’s name in the public directory"},
                "historicalfirm.language": {"verbose_name": "message language"},
                "historicalfirm.legal_kind": {
                    "choices": [("company", "company (with national ID)"), ("guild", "licensed shop")],
                    "verbose_name": "legal type",
                },
                "historicalfirm.licence_number": {"verbose_name": "business licence number"},
                "historicalfirm.national_id": {"verbose_name": "company national ID"},
                "historicalfirm.public_phone": {"verbose_name": "phone for customers"},
                "historicalfirm.shows_about": {"verbose_name": "show description publicly"},
                "historicalfirm.shows_capabilities": {"verbose_name": "show capabilities publicly"},
                "historicalfirm.shows_city": {"verbose_name": "show city publicly"},
                "historicalfirm.shows_phone": {"verbose_name": "show phone for customers publicly"},
                "historicalfirm.shows_sections": {"verbose_name": "show sectors publicly"},
                "historicalfirm.shows_size": {"verbose_name": "show size publicly"},
                "historicalfirm.shows_website": {"verbose_name": "show website publicly"},
                "historicalfirm.state": {
                    "choices": [
                        ("draft", "draft"),
                        ("applied", "awaiting review"),
                        ("more_information", "more information requested"),
                        ("active", "active"),
                        ("rejected", "rejected"),
                        ("suspended", "suspended"),
                        ("left", "left the cluster"),
                    ],
                    "verbose_name": "status",
                },
                "historicalfirm.wants_requests": {
                    "verbose_name": "alerts about buyer requests that the firm can supply"
                },
                "historicalfirmreturn.filed_at": {"verbose_name": "reported at"},
                "historicalfirmreturn.graduates": {"verbose_name": "of whom graduates"},
                "historicalfirmreturn.local_sales": {"verbose_name": "sales within the province, in rials"},
                "historicalfirmreturn.sales_band": {"verbose_name": "annual sales"},
                "historicalfirmreturn.women": {"verbose_name": "of whom women"},
                "importjob.done": {"verbose_name": "rows processed"},
                "importjob.state": {
                    "choices": [
                        ("checking", "checking"),
                        ("matching", "awaiting your answers"),
                        ("refused", "has errors"),
                        ("ready", "checked, awaiting your confirmation"),
                        ("writing", "importing"),
                        ("done", "import complete"),
                        ("dropped", "discarded"),
                    ],
                    "verbose_name": "status",
                },
                "jointaction.done_on": {"verbose_name": "date"},
                "network.kind": {"verbose_name": "type"},
                "network.legal_form": {
                    "choices": [
                        ("agreement", "cooperation agreement"),
                        ("consortium", "consortium"),
                        ("company", "company"),
                        ("cooperative", "cooperative"),
                        ("association", "association"),
                    ]
                },
                "network.purpose": {"verbose_name": "purpose"},
                "network.purpose_en": {"verbose_name": "purpose in English"},
                "registrationdraft.contact": {"verbose_name": "email or mobile number"},
                "registrationdraft.created_at": {"verbose_name": "started at"},
                "registrationdraft.payload": {"verbose_name": "entered data"},
                "registrationdraft.touched_at": {"verbose_name": "last changed at"},
                "representative.removal_reason": {"verbose_name": "reason for removal"},
                "representativeinvitation.contact": {"verbose_name": "email or mobile number"},
                "returnround.asked": {"verbose_name": "active firms at closing"},
                "reviewreason.is_in_use": {"verbose_name": "available to reviewers"},
                "reviewreason.text": {"verbose_name": "message to the firm"},
                "reviewreason.text_en": {"verbose_name": "message to the firm in English"},
                "reviewreason.use": {
                    "choices": [("ask", "to request more information"), ("reject", "to reject")],
                    "verbose_name": "usage",
                },
            },
            options={
                "exportjob": {"verbose_name": "list export", "verbose_name_plural": "exports"},
                "firm": {
                    "permissions": [
                        ("review_firm", "Can review firms and request more information"),
                        ("approve_firm", "Can approve and reject firms"),
                        ("suspend_firm", "Can suspend firms and end their membership"),
                        ("import_firm", "Can import firms"),
                        ("export_firm", "Can export firms"),
                    ]
                },
                "firmchange": {"verbose_name": "change request", "verbose_name_plural": "change requests"},
                "firmdocument": {"verbose_name": "firm document", "verbose_name_plural": "firm documents"},
                "firmreturn": {"verbose_name": "survey response", "verbose_name_plural": "survey responses"},
                "firmreview": {"verbose_name": "firm review", "verbose_name_plural": "firm reviews"},
                "historicalfirmreturn": {
                    "verbose_name": "historical survey response",
                    "verbose_name_plural": "historical survey responses",
                },
                "importjob": {"verbose_name": "import job", "verbose_name_plural": "import jobs"},
                "networkmember": {"verbose_name": "network member", "verbose_name_plural": "network members"},
                "publishedreturn": {
                    "verbose_name": "published survey responses",
                    "verbose_name_plural": "published survey responses",
                },
                "representativeinvitation": {
                    "verbose_name": "representative invitation",
                    "verbose_name_plural": "representative invitations",
                },
                "returnround": {
                    "permissions": [("open_returnround", "Can open and close an annual survey")],
                    "verbose_name": "annual survey",
                    "verbose_name_plural": "annual surveys",
                },
                "reviewreason": {"verbose_name": "review reason", "verbose_name_plural": "review reasons"},
            },
            constraints={
                "capability.capability_not_its_own_parent": "A capability cannot be its own parent.",
                "firm.firm_has_its_identifier": "A company needs a national ID, and a licensed shop needs a licence number.",
                "firmchange.firmchange_one_open_per_firm": "A change request from this firm is already awaiting review.",
                "firmreturn.firmreturn_graduates_within_staff": "The number of graduates cannot exceed the number of people employed.",
                "firmreturn.firmreturn_once_a_year": "This firm has already responded to the survey for this year.",
                "firmreturn.firmreturn_women_within_staff": "The number of women cannot exceed the number of people employed.",
                "network.network_founded_before_dissolved": "The dissolution date cannot be before the founding date.",
                "network.network_inclusive_is_part_of_none": "Only a business network can be part of the umbrella network.",
                "networkmember.networkmember_joined_before_left": "The leaving date cannot be before the joining date.",
                "networkmember.networkmember_once_at_a_time": "This firm is already a member of the network.",
                "returnround.returnround_due_after_opening": "The deadline must be after the opening date.",
            },
        ),
    ]
