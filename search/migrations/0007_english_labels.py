"""Labels, help texts and choices in plain English. No table changes."""

from django.db import migrations

from core.db.labels import AlterLabels


class Migration(migrations.Migration):
    dependencies = [
        ("search", "0006_everyday_words"),
    ]

    operations = [
        AlterLabels(
            fields={
                "portalpage.words": {
                    "help_text": "Words people might use to search for this page, in both languages, separated by commas.",
                    "verbose_name": "keywords",
                },
                "searchentry.kind": {
                    "choices": [
                        ("page", "Pages and services"),
                        ("capability", "Firms’ capabilities"),
                        ("section", "Cluster sectors"),
                        ("firm", "Firms"),
                        ("course", "Training courses"),
                        ("job", "Jobs and internships"),
                        ("need", "Buyer requests"),
                        ("decision", "Decisions"),
                        ("meeting", "Meetings"),
                        ("plan", "Action plans"),
                        ("finding", "Findings"),
                        ("idea", "Ideas"),
                        ("institution", "Institutions"),
                    ]
                },
            },
            options={"portalpage": {"verbose_name": "search keyword entry", "verbose_name_plural": "search keywords"}},
        ),
    ]
