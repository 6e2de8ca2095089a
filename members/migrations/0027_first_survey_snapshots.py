from django.db import migrations
from django.db.models import F

FIGURES = ("staff", "women", "graduates", "exports", "local_sales", "is_sample")
LEAST_FIRMS = 5


def publish_what_was_public(apps, schema_editor):
    """The first snapshot of each survey holds exactly the sums that the public pages showed before the upgrade."""
    returns = apps.get_model("members", "FirmReturn").objects.filter(firm__active_since__lte=F("year__end"))
    published = apps.get_model("members", "PublishedReturn")
    years = set()
    for survey in apps.get_model("members", "ReturnRound").objects.select_related("year").order_by("year__year"):
        rows = list(returns.filter(year=survey.year_id).values_list("firm_id", "cell", *FIGURES))
        if len(rows) < LEAST_FIRMS:
            continue
        published.objects.bulk_create(
            (
                published(round=survey, firm_id=firm, cell=cell, amounts=[1, *map(int, figures)], first=1)
                for firm, cell, *figures in rows
            ),
            batch_size=500,
        )
        basis = [1, int(survey.year.year - 1 in years)]
        growth = survey.growth if basis[1] else []
        survey.published = {"number": 1, "sums": survey.sums, "growth": growth, "growth_basis": basis}
        survey.save(update_fields=["published"])
        years.add(survey.year.year)


def forget_snapshots(apps, schema_editor):
    apps.get_model("members", "PublishedReturn").objects.all().delete()
    apps.get_model("members", "ReturnRound").objects.update(published={})


class Migration(migrations.Migration):
    dependencies = [("members", "0026_survey_snapshots")]

    operations = [migrations.RunPython(publish_what_was_public, forget_snapshots)]
