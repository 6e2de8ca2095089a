"""What the dues list and a member's account put first."""

from dues.models import Receipt
from persian.jalali import today
from tests.dues import build_dues
from tests.dues.pages import account_page, open_page, use
from tests.members import build_firms
from tests.simulation.browser import words_of

FILLED = "//*[@class='btn primary'][not(ancestor::dialog)]"


def texts(page, path):
    return [words_of(element) for element in page.tree.xpath(path)]


def receipt_for(charge, firm):
    return Receipt.objects.create(charge=charge, amount=1000, paid_on=today(), sent_by=firm.person)


def test_receipt_comes_before_payment(treasurer, charge, firm):
    assert texts(account_page(treasurer.user, charge), FILLED) == ["Record a payment"]
    receipt_for(charge, firm)
    assert texts(account_page(treasurer.user, charge), FILLED) == ["Confirm this receipt"]


def test_late_rejection_keeps_its_reason(treasurer, charge, firm):
    receipt = receipt_for(charge, firm)
    page = account_page(treasurer.user, charge)
    use(page, f"confirm{receipt.pk}")
    refused = use(page, f"reject{receipt.pk}", reason="Not on the statement")
    assert refused.status == 422
    assert "Not on the statement" in refused.source


def test_only_arrears_get_a_badge(treasurer, charge, go_to):
    badges = "//td//*[contains(@class, 'status')]"
    assert texts(open_page(treasurer.user, "admin:dues_charge_changelist"), badges) == []
    go_to(6, 1)
    assert texts(open_page(treasurer.user, "admin:dues_charge_changelist"), badges) == ["Owes 2,000,000"]


def test_english_list_sorts_english_names(treasurer):
    build_firms.firm("آب", name_en="Water")
    build_firms.firm("یخ", name_en="ice")
    build_dues.fees(1404)
    for query, expected in (({}, ["ice", "Water"]), ({"o": "-0"}, ["Water", "ice"])):
        names = texts(open_page(treasurer.user, "admin:dues_charge_changelist", **query), "//tbody//th/a")
        assert [name for name in names if name in expected] == expected


def test_yearly_fee_opens_its_dues(treasurer, charge):
    earlier = build_dues.fees(1403)
    links = open_page(treasurer.user, "admin:dues_feeschedule_changelist").tree.xpath("//tbody/tr[last()]//a/@href")
    assert links == ["/en/admin/dues/charge/?year=1403", f"/en/admin/dues/feeschedule/{earlier.pk}/change/"]
    page = open_page(treasurer.user, "admin:dues_charge_changelist", year=1403)
    assert texts(page, "//*[@class='meta']")[0].startswith("Dues for 1403")
