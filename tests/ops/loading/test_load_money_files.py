"""Files of money and visits: what they may not say, and that the sample takes everything of them away."""

from types import SimpleNamespace

import pytest
from django.core.management import CommandError, call_command

from actionplans.models import ActionPlan, Funding, Payment, PaymentReversal, SupervisionVisit
from filing.models import StoredFile
from ops.loading import actionplans as plans_part
from ops.loading import council as council_part
from ops.loading.accounts.loading import load_accounts
from ops.loading.council import Context, DataFile
from ops.loading.loading import load_cluster, remove_sample, schema
from tests.ops.loading.build_files import refuse_each, replace
from tests.ops.loading.counted import rows, stored_bytes
from tests.ops.loading.test_load_money import with_money

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("facts", "demo_mode")]


@pytest.fixture
def path(tmp_path):
    return with_money(tmp_path / "cluster")


WRONG = [
    ('decision = "plans"\npayment', 'decision = "none"\npayment', "funding[1].decision: "),
    ("plan = 1\ninstitution", "plan = 9\ninstitution", "funding[0].plan: "),
    ('institution = "tvto"', 'institution = "none"', "funding[1].institution: "),
    ("amount = 900", "amount = 0", "funding[0].pledged: "),
    ("amount = 900", "amount = 9.5", "funding[0].amount: "),
    ("amount = 400", "amount = 1_001", "funding[1].payment[0].amount: "),
    ('"1403/04/01"', '"1402/12/29"', "funding[1].payment[0].paid_on: "),
    ('reversed = "دو بار ثبت شده بود."', 'reversed = " "', "funding[1].payment[1].reversed: "),
    ('file = "list.txt"}', 'file = "none.txt"}', "funding[1].payment[0].file: "),
    ("amount = 50\n", "amount = 50\npayment = [{on = \"1403/04/01\", amount = 1}]\n", "funding[2].payment[0]: "),
    ("plans = [1]", "plans = [7]", "visit[0].plans: "),
    ("plans = [1]", "plans = []", "visit[0].plans: "),
    ('on = "1403/05/10"', 'on = "1402/12/29"', "visit[0].visited_on: "),
]  # fmt: skip


def test_what_a_form_would_refuse_is_refused_with_its_place(path, case):
    """The council's part is loaded once, then plans and money with each mistake."""
    context = Context(path.parent, is_sample=True, accounts=load_accounts()[0])
    file = path.parent / "sample-1403-money.toml"
    plans = DataFile(path.parent / "sample-1403.toml", schema("sample"))
    council_part.load([plans], context=context)
    part = SimpleNamespace(load=lambda files, context: plans_part.load([plans, *files], context=context))

    refuse_each(part, file, WRONG, context=context, case=case)


def test_one_mistake_refuses_the_whole_load(path):
    replace(path.parent / "sample-1403-money.toml", *WRONG[-1][:2])  # found when plans and money are written

    with pytest.raises(CommandError, match=r"sample-1403-money\.toml"):
        call_command("load_cluster", str(path), "--sample", verbosity=0)

    assert not ActionPlan.objects.exists()


def test_the_sample_takes_its_money_its_visits_and_their_files_away(path, django_capture_on_commit_callbacks):
    load_cluster(path)
    facts = rows()
    load_cluster(path, with_sample=True)
    models = (Funding, Payment, PaymentReversal, SupervisionVisit, StoredFile)
    assert [model.objects.count() for model in models] == [3, 2, 1, 1, 1]  # receipt, visit and evidence share one file
    assert len(stored_bytes()) == 1

    with django_capture_on_commit_callbacks(execute=True):
        remove_sample()

    assert rows() == facts
    assert stored_bytes() == []
