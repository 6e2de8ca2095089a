from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("trainings", "0025_reversible_steps")]

    operations = [migrations.RemoveConstraint(model_name="learner", name="learner_can_be_reached")]
