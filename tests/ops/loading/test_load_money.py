"""Money and visits from the data files: tied to their decisions, checked like any row, taken away with the sample."""

import datetime as dt

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from actionplans.models import (
    ActionPlan,
    Funding,
    Payment,
    SupervisionVisit,
    Verification,
)
from council.models import Decision, Institution, ProgramYear
from filing.models import StateChange, StoredFile
from filing.uploads import store_file
from ops.loading.loading import SampleInUseError, load_cluster, remove_sample
from persian.jalali import to_gregorian
from tests.ops.loading import build_files
from tests.ops.loading.build_files import SMALL_SAMPLE
from tests.ops.loading.counted import rows
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("demo_mode")]
MONEY = """
[[funding]]
plan = 1
institution = "governorate"
kind = "in_kind"
subject = "تالار"
amount = 900
on = "1403/02/01"
decision = "1403/01-01"

[[funding]]
plan = 2
institution = "tvto"
amount = 1_000
decision = "plans"
payment = [
  {on = "1403/04/01", amount = 400, note = "قسط", file = "list.txt"},
  {on = "1403/04/02", amount = 300, reversed = "دو بار ثبت شده بود."},
]

[[funding]]
plan = 2
institution = "labour-welfare"
amount = 50

[[visit]]
on = "1403/05/10"
plans = [1]
findings = "کارگاه برپا بود."
file = "list.txt"
public = true
"""


def with_money(folder):
    """The small sample with money and a visit beside it."""
    path = build_files.folder(folder, sample=SMALL_SAMPLE)
    (path.parent / "sample-1403-money.toml").write_text(f"sample = true\nyear = 1403\n{MONEY}", encoding="utf-8")
    return path


@pytest.fixture(scope="module", autouse=True)
def loaded(facts, tmp_path_factory):
    load_cluster(with_money(tmp_path_factory.mktemp("money")), with_sample=True)


def test_pledges_are_approved_by_the_decisions_that_the_files_name():
    facts = Funding.objects.order_by("pk").values_list(
        "plan__number", "institution__key", "kind", "pledged", "approved", "decision__number"
    )

    assert list(facts) == [
        (1, "governorate", "in_kind", 900, 900, "1403/01-01"),
        (2, "tvto", "cash", 1_000, 1_000, "1403/02-01"),
        (2, "labour-welfare", "cash", 50, None, None),
    ]
    book = StateChange.objects.filter(model="actionplans.funding").order_by("pk").values_list("object_key", "new")
    assert list(book) == [
        ("1403/1/f1", "proposed"), ("1403/1/f1", "approved"), ("1403/2/f1", "proposed"), ("1403/2/f1", "approved"),
    ]  # fmt: skip


def test_payments_are_recorded_some_days_later_and_one_is_reversed():
    first, second = Payment.objects.order_by("paid_on")

    assert (first.amount, first.note, first.file.name, first.file.is_sample) == (400, "قسط", "list.txt", True)
    assert (second.reversal.reason, second.reversal.by) == ("دو بار ثبت شده بود.", second.recorded_by)
    for payment in (first, second):
        assert dt.timedelta(0) < payment.recorded_at.date() - payment.paid_on < dt.timedelta(days=6)
        assert payment.recorded_at.weekday() != 4
        line = StateChange.objects.get(object_key=payment.key, new="recorded")
        assert line.at == payment.recorded_at


def test_what_is_judged_on_the_day_of_a_visit_carries_it_if_it_saw_the_plan():
    visit = SupervisionVisit.objects.get()

    assert (visit.visited_on, list(visit.plans.values_list("number", flat=True))) == (to_gregorian(1403, 5, 10), [1])
    assert (visit.by.email, visit.file.name, visit.is_file_public) == ("supervisor@sample.example", "list.txt", True)
    judged = Verification.objects.order_by("pk").values_list(
        "entry__activity__plan", "reading__indicator__plan__number", "visit"
    )
    plan = ActionPlan.objects.get(number=1)
    assert set(judged) == {(plan.pk, None, visit.pk), (None, 2, None)}


def test_what_people_added_to_the_samples_money_goes_too():
    funding = Funding.objects.get(institution__key="tvto")
    receipt = store_file(SimpleUploadedFile("receipt.txt", b"paid"), by=build.user())
    build.payment(funding, 5, file=receipt)

    remove_sample()

    assert (Payment.objects.count(), StoredFile.objects.count()) == (0, 0)


def test_a_visit_of_people_to_their_own_plan_stays_without_the_samples():
    sample = ActionPlan.objects.get(number=1)
    own = build.plan(40, year=ProgramYear.objects.get(year=1403))
    visit = build.visit([sample, own])

    remove_sample()

    assert list(SupervisionVisit.objects.values_list("pk", "plans__number")) == [(visit.pk, 40)]


def test_a_pledge_of_people_leaves_a_samples_proposal_and_stays():
    own = build.plan(40, year=ProgramYear.objects.get(year=1403))
    proposal = build.decision(Decision.objects.get(number="1403/02-01").agenda_item, is_sample=True)
    pledge = build.funding(own, decision=proposal, institution=Institution.objects.get(key="tvto"))

    remove_sample()

    assert list(Funding.objects.values_list("pk", "decision", "row_version")) == [(pledge.pk, None, 1)]


def test_peoples_money_that_a_sample_decision_approved_keeps_the_sample():
    own = build.plan(40, year=ProgramYear.objects.get(year=1403))
    build.approve(own, decision=Decision.objects.get(number="1403/01-01"))
    decision = Decision.objects.get(number="1403/02-01")
    build.funding(own, approved=5, decision=decision, institution=Institution.objects.get(key="tvto"))
    before = rows()

    with pytest.raises(SampleInUseError):
        remove_sample()

    assert rows() == before
