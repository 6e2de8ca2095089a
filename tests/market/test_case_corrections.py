"""A report with a slip is put right by who sent it, until staff have looked at it."""

import pytest
from django.urls import reverse

from filing.models import StateChange
from market.models import ProcurementCase
from market.services.cases import CaseChanged, check_case
from persian.jalali import format_day
from tests.market import build_cases
from tests.members import build_firms
from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.fixture
def firm(client, firm_a):
    build.cluster()
    made = build_firms.firm("کارون داده")
    build_firms.representative(made, firm_a)
    client.force_login(firm_a)
    return made


@pytest.fixture
def case(firm, firm_a):
    return build_cases.case(by=firm_a, firm=firm, buyer_name="اداره آب", amount=1_500_000, text="شرح")


def path(name, case):
    return reverse(f"market:{name}", args=[case.firm.tracking_code, case.code])


def typed(client, case, **changes):
    """What the form shows, sent back with changes."""
    form = client.get(path("firm_case_edit", case)).context["form"]
    shown = {field.name: field.value() for field in form if str(field.value()) not in ("None", "", "False")}
    return shown | {"decided_on": format_day(shown["decided_on"], "numeric", "fa")} | changes


def test_everything_is_filled_in_and_the_former_value_stays_in_the_history(client, case, staff):
    seen = case.row_version
    assert path("firm_case_edit", case) in client.get(path("firm_case", case)).content.decode()
    answer = client.post(path("firm_case_edit", case), typed(client, case, amount="۱٬۵۰۰٬۰۰۰٬۰۰۰"))

    assert answer.url == path("firm_case", case)
    case.refresh_from_db()
    assert (case.amount, case.buyer_name, case.text, case.state) == (1_500_000_000, "اداره آب", "شرح", "submitted")
    line = StateChange.objects.get(model="market.procurementcase", new="corrected")
    assert line.why == "مبلغ به ریال: ۱٬۵۰۰٬۰۰۰ ریال → ۱٬۵۰۰٬۰۰۰٬۰۰۰ ریال"
    with pytest.raises(CaseChanged):  # staff had the page open
        check_case(case=case, by=staff, seen=seen, supply="no")


def test_the_same_correction_again_is_none_and_a_colleague_s_is_not_overwritten(client, case):
    first = typed(client, case, amount="7")
    for _again in range(2):
        assert client.post(path("firm_case_edit", case), first).status_code == 302
    assert StateChange.objects.filter(new="corrected").count() == 1

    late = client.post(path("firm_case_edit", case), first | {"amount": "8"})
    assert (late.status_code, late.context["form"]["amount"].value()) == (422, "8")
    assert ProcurementCase.objects.get().amount == 7


def test_once_staff_have_looked_the_page_says_whom_to_ask(client, case, staff, facilitator):
    data = typed(client, case, amount="9")
    check_case(case=case, by=staff, seen=case.row_version, supply="no")

    refused = client.post(path("firm_case_edit", case), data)
    assert (refused.status_code, case.code in refused.context["reason"], ">9</bdi>" in refused.text) == (
        422,
        True,
        True,
    )
    assert client.get(path("firm_case_edit", case)).url == path("firm_case", case)
    page = client.get(path("firm_case", case)).content.decode()
    assert (reverse("council:contact") in page, path("firm_case_edit", case) in page) == (True, False)
    assert ProcurementCase.objects.get().amount == 1_500_000


def test_nobody_else_corrects_it_and_a_union_corrects_its_own(client, case, firm_b):
    client.force_login(firm_b)
    assert client.get(path("firm_case_edit", case)).status_code == 404
    assert client.get(reverse("market:own_case_edit", args=[case.code])).status_code == 404

    clerk = build.user(email="clerk@example.org")
    own = build_cases.case(by=clerk, institution=build_cases.union(user=clerk))
    client.force_login(clerk)
    assert client.get(reverse("market:own_case_edit", args=[own.code])).status_code == 200
    assert client.get(reverse("market:own_case_edit", args=[case.code])).status_code == 404


def test_the_office_corrects_its_own_report_until_somebody_checked_it(client, case, facilitator, staff):
    office = build_cases.case(by=facilitator, buyer_name="بندر", amount=5)
    page = reverse("admin:market_case_correct", args=[office.pk])
    own = reverse("admin:market_procurementcase_change", args=[office.pk])
    client.force_login(facilitator)
    assert page in client.get(own).content.decode()
    assert client.get(reverse("admin:market_case_correct", args=[case.pk])).status_code == 404  # a firm's own

    form = client.get(page).context["form"]
    shown = {field.name: field.value() for field in form if str(field.value()) not in ("None", "", "False")}
    shown |= {"decided_on": format_day(shown["decided_on"], "numeric", "fa")}
    refused = client.post(page, shown | {"amount": "0"})
    assert (refused.status_code, refused.context["form"]["buyer_name"].value()) == (422, "بندر")
    assert client.post(page, shown | {"amount": "7"}).url == own
    office.refresh_from_db()
    assert (office.amount, office.buyer_name) == (7, "بندر")

    check_case(case=office, by=staff, seen=office.row_version, supply="no")
    assert page not in client.get(own).content.decode()
    assert client.get(page).url == own
