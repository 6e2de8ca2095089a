from django.db import migrations, models

import persian.fields


class Migration(migrations.Migration):
    dependencies = [
        ("council", "0045_namesakes"),
    ]

    operations = [
        migrations.AddField(
            model_name="institution",
            name="contact_person",
            field=persian.fields.NormalisedCharField(
                blank=True, db_default="", editable=False, max_length=120, verbose_name="contact person"
            ),
        ),
        migrations.AddField(
            model_name="institution",
            name="contact_phone",
            field=models.CharField(blank=True, db_default="", editable=False, max_length=30, verbose_name="phone"),
        ),
    ]
