"""The office for which the files in ``tests/data/files-0.14.0/`` were made, and what importing one stores in it."""

import datetime as dt
import json
from decimal import Decimal
from pathlib import Path
from typing import Any

from django.test import Client

from actionplans.models import ActionPlan, Activity, Funding, Indicator, IndicatorReading, Payment, ProgressEntry
from council.models import Cluster, ProgramYear, Seat
from dues.models import Payment as DuesPayment
from market.models import Need
from members.models import Firm
from tests.dues import build_dues
from tests.members import build_firms
from tests.spreadsheets.importers import Wizard
from tests.support import build
from tests.trainings import build_trainings
from trainings.models import Enrolment

FOLDER = Path(__file__).parents[1] / "data" / "files-0.14.0"
NOW = dt.datetime(2024, 9, 21, 8, tzinfo=dt.UTC)  # 1403/06/31
IN_1404 = {"plan__year__year": 1404}
FIRM_FIELDS = ["name", "legal_kind", "national_id", "licence_number", "city", "size", "website", "public_phone"]
FIRM_FIELDS += ["contact_email", "active_since", "is_listed", *Firm.CONSENTS]
SEAT_FIELDS = ["person", "role", "is_voting", "institution__key", "email", "valid_from", "valid_to"]
# By importer, the tables that it writes.
TABLES: dict[str, list[tuple[Any, dict[str, Any], list[str]]]] = {
    "plans": [
        (ActionPlan, {"year__year": 1404}, ["title", "weight", "pillar", "lead__key"]),
        (Activity, IN_1404, ["title", "weight", "start", "finish", "profile"]),
        (Indicator, IN_1404, ["title", "unit", "level", "direction", "baseline_value", "target"]),
        (Funding, IN_1404, ["institution__key", "pledged", "kind"]),
    ],
    "progress": [
        (ProgressEntry, {}, ["activity__title", "as_of", "percent", "narrative"]),
        (IndicatorReading, {}, ["indicator__title", "as_of", "value"]),
    ],
    "readings": [(IndicatorReading, {}, ["indicator__title", "as_of", "value", "note"])],
    "payments": [(Payment, {}, ["funding__institution__key", "amount", "paid_on", "note"])],
    "dues": [(DuesPayment, {}, ["charge__firm__name", "amount", "paid_on", "reference"])],
    "firms": [(Firm, {}, FIRM_FIELDS)],
    "people": [(Enrolment, {}, ["learner__full_name", "learner__email", "learner__mobile", "firm__name", "state"])],
    "seats": [(Seat, {}, SEAT_FIELDS)],
    "purchases": [(Need, {}, ["setad_number", "title", "deadline", "capabilities__key"])],
}


def build_office() -> None:
    """1403 runs with one plan and 1404 is being planned. One member owes its dues, and a course is empty."""
    towns = build.institution("towns", "شرکت شهرک‌ها")
    build.cluster()
    Cluster.objects.update(host_institution=towns, allows_producers=True)
    plan = build.plan(title="بازار مشترک", lead=towns)
    build.activity(plan, Decimal(60), title="نمایشگاه")
    build.activity(plan, Decimal(40), title="قرارداد", profile=Activity.Profile.MILESTONE, finish=dt.date(2024, 9, 1))
    build.indicator(plan, title="مشتریان", baseline_value=10, target=50, direction=Indicator.Direction.UP)
    build.indicator(plan, title="شکایت‌ها", baseline_value=20, target=5, direction=Indicator.Direction.DOWN)
    build.approve(plan)
    build.funding(plan, approved=9_000_000, pledged=9_000_000, institution=towns)
    build.year(1404, state=ProgramYear.State.PLANNING)
    build_firms.capability("network", "شبکه")
    build_firms.firm("کارون", national_id="10380284790", tracking_code="AAAA-BBBB-CCCC", slug="karun")
    build_dues.switch_on()
    build_dues.fees(1403)
    build_trainings.course(seats=50)


def read_tables(importer: str) -> list[list[str]]:
    rows = []
    for model, filters, fields in TABLES[importer]:
        rows += model.objects.filter(**filters).order_by("pk").values_list(*fields)
    return list(json.loads(json.dumps(rows, default=str)))


def import_file(client: Client, file: Path) -> dict[str, Any]:
    """Import a file whose name begins with its importer's, and return the questions and the new or changed rows."""
    importer = file.name.partition("-")[0]
    before = read_tables(importer)
    wizard = Wizard(client, importer, file.read_bytes(), file.name)
    if importer == "progress":
        wizard.press("answer", {"value-as_of": "1403/06/31"})
    questions = list(wizard.questions)
    if questions:  # the export of dues: do these rows count?
        wizard.choose(*["import"] * len(questions))
    wizard.write()
    return {"questions": questions, "rows": [row for row in read_tables(importer) if row not in before]}
