from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("members", "0043_fill_leaving_dates"),
    ]

    operations = [
        migrations.AlterField(
            model_name="firm",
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
        migrations.AlterField(
            model_name="historicalfirm",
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
