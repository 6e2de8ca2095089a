"""Years that were approved on paper."""

from django.core.files.uploadedfile import SimpleUploadedFile

from actionplans.models import ActionPlan
from actionplans.services.drafts import Draft, write_drafts
from actionplans.services.earlier_approval import record_earlier_approval
from council.services.paper_decisions import Paper
from tests.support import build
from tests.support.world import PDF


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


def weights(rows):
    return [float(weight) for weight in rows.order_by("number").values_list("weight", flat=True)]
