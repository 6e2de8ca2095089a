from django.db import migrations, models

from filing.append_only import AddColumn, WidenColumn
from persian.fields import NormalisedCharField

PLANS = ("actionplan", "historicalactionplan")
ACTIVITIES = ("activity", "historicalactivity")
TITLES = {"title": {"verbose_name": "title"}, "title_en": {"verbose_name": "title in English", "blank": True}}
PILLARS = [("networking", "networking"), ("services", "service providers"), ("support", "support institutions")]


class Migration(migrations.Migration):
    dependencies = [
        ("actionplans", "0026_budget_increases"),
    ]

    operations = [
        *(
            WidenColumn(model, name, NormalisedCharField(max_length=500, **options))
            for model in (*PLANS, *ACTIVITIES, "baselinewords", "baselineactivity")
            for name, options in TITLES.items()
        ),
        *(
            AddColumn(
                model,
                "responsible",
                NormalisedCharField("person or unit responsible", max_length=500, blank=True, db_default=""),
            )
            for model in ACTIVITIES
        ),
        *(
            WidenColumn(model, "pillar", models.CharField("pillar", max_length=10, choices=PILLARS, blank=True))
            for model in PLANS
        ),
    ]
