from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("search", "0007_english_labels"),
    ]

    operations = [
        migrations.AlterField(
            model_name="searchentry",
            name="kind",
            field=models.CharField(
                choices=[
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
                    ("news", "News"),
                    ("finding", "Findings"),
                    ("idea", "Ideas"),
                    ("institution", "Institutions"),
                ],
                max_length=11,
            ),
        ),
    ]
