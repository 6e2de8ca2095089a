from django.db import migrations

from filing.append_only import ForbidUpdate


class Migration(migrations.Migration):
    dependencies = [("dues", "0001_initial")]

    operations = [ForbidUpdate("Payment"), ForbidUpdate("Reversal")]
