from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("trainings", "0021_agreed_fees"),
    ]

    operations = [
        migrations.AlterField(
            model_name="enrolment",
            name="door",
            field=models.CharField(
                choices=[
                    ("public", "public form"),
                    ("firm", "firm’s account"),
                    ("staff", "admin"),
                    ("import", "import"),
                ],
                editable=False,
                max_length=6,
                verbose_name="enrolled via",
            ),
        ),
    ]
