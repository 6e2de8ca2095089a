from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("dues", "0006_payment_groups_and_credit"),
    ]

    operations = [
        migrations.AlterField(
            model_name="charge",
            name="size",
            field=models.CharField(
                blank=True,
                choices=[
                    ("micro", "micro: under 10 people"),
                    ("small", "small: 10 to 49 people"),
                    ("medium", "medium: 50 to 150 people"),
                    ("large", "large: over 150 people"),
                ],
                max_length=6,
                verbose_name="size",
            ),
        ),
    ]
