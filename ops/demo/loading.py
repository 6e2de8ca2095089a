"""Running the live demo's steps after a sample was loaded, and undoing what they changed in the cluster's row."""

import json
from typing import Any

from django.conf import settings
from django.db.models import Max
from django.utils import translation
from simple_history.signals import pre_create_historical_record

from accounts.views.demo_sign_in import DEMO_CREATED, DEMO_REMOVED, demo_record
from core.db.statistics import count_rows_anew
from council.models import Cluster, ProgramYear
from filing.services import record_change
from ops.demo import content, dates, steps
from ops.demo.context import Demo
from ops.demo.plans import open_sample_year
from ops.loading.council import Context, DataFile
from persian import clock, jalali

SCHEMAS: dict[str, dict[str, Any]] = {"reported": {}, "sample": {}}


def load(data: list[DataFile], *, context: Context) -> None:
    """Continue the sample up to today, if this load asks for it. Raises DataFileError."""
    if not context.is_live:
        return
    cluster = Cluster.objects.get()
    before = {"years": cluster.years, "handover_due_year": cluster.handover_due_year}
    record_change(cluster, by=None, old="", new=DEMO_CREATED, why=json.dumps(before))
    demo = read_demo(data, context)
    if demo.years:
        cluster.years += len(demo.years)
        cluster.handover_due_year = cluster.handover_due_year and demo.years[-1]
        cluster.save(update_fields=["years", "handover_due_year"])
        run_steps(demo)


def read_demo(data: list[DataFile], context: Context) -> Demo:
    base = ProgramYear.objects.latest("year")
    today = jalali.today()
    return Demo(
        today=today,
        base=base,
        years=dates.years_to_add(base.year, base.ordinal, today),
        content=DataFile(context.folder / content.LIVE_FILE, content.LIVE),
        samples=data,
        loading=context,
        texts={row["key"]: row for row in DataFile(content.TEXTS_FILE, content.TEXTS).content["text"]},
    )


def run_steps(demo: Demo) -> None:
    pre_create_historical_record.connect(backdate_history)
    try:
        with translation.override(settings.LANGUAGE_CODE), demo.content:  # a refusal names that file
            count_rows_anew()
            for number in demo.years[:-1]:
                year = open_sample_year(demo, number)
                for yearly_step in steps.EACH_YEAR:
                    yearly_step(demo, year)
                    year.refresh_from_db()
            for step in steps.TODAY:
                step(demo)
    finally:
        pre_create_historical_record.disconnect(backdate_history)


def backdate_history(history_instance: Any, **_arguments: Any) -> None:
    history_instance.history_date = clock.now()


def remove_sample() -> list[int]:
    """Give the programme its length and its transfer year back. The other apps remove the rows."""
    record = demo_record()
    if record is not None:
        cluster = Cluster.objects.get()
        before = json.loads(record.why)
        real_years = ProgramYear.objects.filter(is_sample=False, ordinal__lte=cluster.years)
        last = real_years.aggregate(last=Max("ordinal"))["last"]
        cluster.years = max(before["years"], last)
        cluster.handover_due_year = before["handover_due_year"]
        cluster.save(update_fields=["years", "handover_due_year"])
        record_change(cluster, by=None, old=DEMO_CREATED, new=DEMO_REMOVED)
    return []
