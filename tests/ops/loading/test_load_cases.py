"""Cases from the data files with their figures; what a file may not say; away with the sample."""

import pytest
from django.core.management import CommandError, call_command

from filing.models import StateChange
from market.models import CaseEvidence, CaseFigures, ProcurementCase
from ops.loading.accounts.loading import load_accounts
from ops.loading.council import Context
from ops.loading.loading import load_cluster, remove_sample
from ops.loading.market import cases
from post.models import Message
from tests.market import build_cases
from tests.members import build_firms
from tests.ops.loading import build_files
from tests.ops.loading.build_files import SMALL_SAMPLE, refuse_each, replace

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("facts", "demo_mode")]
CASE = """
[[case]]
code = "{code}"
institution = "{filer}"
account = "council"
buyer = "اداره {filer}"
category = "web"
decided_on = "1403/05/16"
amount = 1_500_000_000
winner = "other_province"
reasons = ["price"]
state = "{state}"
supply = "yes"
able = 2
"""
REJECTED = 'rejected_because = "سند ندارد."\nfile = "list.txt"\n'
FILERS = ("tvto", "governorate", "labour-welfare", "scu-incubator", "industrial-towns")


@pytest.fixture
def path(tmp_path):
    """One rejected case and one counted case of each of five filers."""
    made = build_files.folder(tmp_path / "cluster", sample=SMALL_SAMPLE)
    build_firms.capability("web")
    cases = [CASE.format(code="K7Q2-M9XT", filer="tvto", state="rejected") + REJECTED]
    cases += [CASE.format(code=f"AAAA-222{n}", filer=key, state="counted") for n, key in enumerate(FILERS, 2)]
    (made.parent / "sample-cases.toml").write_text("sample = true\n" + "".join(cases), encoding="utf-8")
    return made


def test_cases_are_loaded_with_their_way_and_the_figures_are_published(path):
    load_cluster(path, with_sample=True)

    case = ProcurementCase.objects.get(code="K7Q2-M9XT")
    assert (case.state, case.institution.key, case.able_members, case.quarter, case.is_sample) == (
        "rejected", "tvto", 2, 14032, True,
    )  # fmt: skip
    lines = StateChange.objects.filter(model="market.procurementcase", object_key=case.code).order_by("pk")
    assert [(line.old, line.new) for line in lines] == [
        ("", "submitted"), ("submitted", "checked"), ("checked", "rejected"),
    ]  # fmt: skip
    figures = CaseFigures.objects.get()
    assert (figures.added, figures.is_sample) == (5, True)
    assert figures.document["outside"] == {"cases": 5, "amount": 7_500_000_000}
    assert CaseEvidence.objects.get().file.is_sample
    assert not Message.objects.filter(key__startswith="case").exists()


def test_the_sample_goes_with_its_figures_and_a_real_case_waits_again(path):
    load_cluster(path, with_sample=True)
    real = build_cases.row()
    ProcurementCase.objects.filter(pk=real.pk).update(batch=CaseFigures.objects.get().number)

    remove_sample()

    real.refresh_from_db()
    assert (list(ProcurementCase.objects.all()), real.batch) == ([real], None)
    assert (CaseFigures.objects.count(), CaseEvidence.objects.count()) == (0, 0)


WRONG = [
    ('code = "K7Q2-M9XT"', 'code = "0"', "case[0].code: کدی مانند K7Q2-M9XT وارد کنید."),
    ("amount = 1_500_000_000", "amount = 0", "case[0].amount"),
    ("amount = 1_500_000_000", "amount = 1.5", "case[0].amount"),
    ('institution = "tvto"', 'institution = "nobody"', "case[0].institution: نهادی با کلید «nobody» یافت نشد."),
    ('category = "web"', 'category = "nothing"', "case[0].category: موردی با کلید «nothing» یافت نشد."),
    ('reasons = ["price"]', 'reasons = ["luck"]', "case[0].reasons[0]: موردی با کلید «luck» یافت نشد."),
    ('decided_on = "1403/05/16"', 'decided_on = "1499/05/16"', "case[0].decided_on: تاریخ تصمیم نباید در آینده باشد."),
    ('supply = "yes"\n', "", "case[0].supply"),
    ('account = "council"', 'account = "ghost"', "case[0].account"),
    ('rejected_because = "سند ندارد."', "", "case[0]"),
    ('winner = "other_province"', 'winner = "mars"', "case[0].winner"),
    ('state = "rejected"', 'state = "rejected"\nnames_buyer = true', "case[0]"),
    ('state = "rejected"', 'state = "rejected"\nlucky = 1', "case[0].lucky"),
    ('file = "list.txt"', 'file = "../list.txt"', "case[0].file"),
]


def test_what_is_wrong_is_named_with_its_place(path, case):
    context = Context(path.parent, is_sample=True, accounts=load_accounts()[0])

    refuse_each(cases, path.parent / "sample-cases.toml", WRONG, context=context, case=case)


def test_one_mistake_refuses_the_whole_load(path):
    replace(path.parent / "sample-cases.toml", *WRONG[3][:2])  # found while rows are written

    with pytest.raises(CommandError, match=r"sample-cases\.toml"):
        call_command("load_cluster", str(path), "--sample", verbosity=0)

    assert not ProcurementCase.objects.exists()
