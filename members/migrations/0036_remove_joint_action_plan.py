from django.db import migrations


class Migration(migrations.Migration):
    """No release had this column. The relation is stored in ``reach``."""

    dependencies = [("members", "0035_editable_sales_bands")]

    operations = [migrations.RemoveField(model_name="jointaction", name="plan")]
