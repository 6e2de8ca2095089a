import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("dues", "0002_append_only")]

    operations = [
        migrations.CreateModel(
            name="PublishedPayment",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("amount", models.BigIntegerField()),
                ("counted_on", models.DateField()),
                (
                    "payment",
                    models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name="+", to="dues.payment"),
                ),
            ],
            options={"verbose_name": "published dues payment", "verbose_name_plural": "published dues payments"},
        )
    ]
