from collections import defaultdict

from django.db import migrations
from persiantools.jdatetime import JalaliDate

LEAST_EMPLOYERS = 5


def publish_stored_hires(apps, schema_editor):
    """Group the stored outcomes of each year, in the order they were reported, into batches of five employers."""
    vacancies, published = apps.get_model("trainings", "Vacancy"), apps.get_model("trainings", "PublishedHires")
    pending = defaultdict(list)
    for vacancy in vacancies.objects.filter(state="closed", published_hires=None).order_by("closed_on", "pk"):
        batch = pending[JalaliDate(vacancy.closed_on).year, vacancy.is_sample]
        batch.append(vacancy)
        if len({(row.firm_id, row.institution_id) for row in batch}) >= LEAST_EMPLOYERS:
            published.objects.bulk_create(
                published(
                    vacancy=row,
                    counted_on=vacancy.closed_on,
                    offers=1,
                    taken_on=row.taken_on,
                    from_course=row.from_course,
                )
                for row in batch
            )
            batch.clear()


class Migration(migrations.Migration):
    dependencies = [("trainings", "0016_replies_revisions_and_batches")]

    operations = [migrations.RunPython(publish_stored_hires, migrations.RunPython.noop)]
