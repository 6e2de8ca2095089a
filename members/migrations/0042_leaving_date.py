from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("members", "0041_optional_number_and_city")]

    operations = [
        migrations.AddField(
            model_name=name,
            name="left_on",
            field=models.DateField(blank=True, editable=False, null=True, verbose_name="left on"),
        )
        for name in ("firm", "historicalfirm")
    ]
