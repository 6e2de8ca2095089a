"""Years that were approved on paper."""

import datetime as dt

from django.core.files.uploadedfile import SimpleUploadedFile

from actionplans.models import ActionPlan
from actionplans.services.drafts import Draft, write_drafts
from actionplans.services.earlier_amendment import record_earlier_amendment
from actionplans.services.earlier_approval import record_earlier_approval
from council.models import Cluster
from council.services.paper_decisions import Paper
from tests.support import build
from tests.support.world import PDF

AMENDMENT_DAY = dt.date(2024, 8, 22)  # 1403/06/01


def scan(name="minutes.pdf"):
    return SimpleUploadedFile(name, PDF + name.encode())


def drafts(year, *weights, by=None):
    """Plans with only a title and a weight, which may be None."""
    first = year.plans.count() + 1
    rows = [Draft(ActionPlan(title=f"Plan {n}", weight=weight)) for n, weight in enumerate(weights, first)]
    return write_drafts(year=year, drafts=rows, by=by)


def approve_on_paper(year, by, day=build.APPROVAL_DAY):
    decision = record_earlier_approval(year=year, paper=Paper(day, "12/345", scan()), by=by)
    year.refresh_from_db()
    return decision


def amend_on_paper(plan, by, payload, day=AMENDMENT_DAY, **more):
    paper = Paper(day, "77/8", scan("amendment.pdf"))
    return record_earlier_amendment(plan=plan, payload=payload, paper=paper, by=by, **more)


def set_up_on(day):
    Cluster.objects.update(set_up_on=day)


def weights(rows):
    return [float(weight) for weight in rows.order_by("number").values_list("weight", flat=True)]
