"""Every form of the desk: of two people nobody wipes the other's change, and what is sent twice is added once."""

import pytest
from django.contrib import admin
from django.test import Client, RequestFactory
from django.urls import reverse

from council.models import Agreement, Institution, Seat
from filing.versions import VersionedAdmin
from members.models import Capability, Network, NetworkMember, ReviewReason
from tests.members import build_firms
from tests.support import build
from tests.support.page_forms import form_with

pytestmark = pytest.mark.django_db


@pytest.fixture
def root():
    return build.user(is_staff=True, is_superuser=True)


@pytest.fixture
def desk(root):
    client = Client()
    client.force_login(root)
    return client


def may(model_admin, root, what):
    request = RequestFactory().get("/")
    request.user = root
    return getattr(model_admin, f"has_{what}_permission")(request)


# Pages of their own: a visit and an import carry a key, of a round and of new figures the rules allow no second row.
OWN_PAGES = {"SupervisionVisitAdmin", "ImportJobAdmin", "ReturnRoundAdmin", "CaseFiguresAdmin"}
OWN_PAGES |= {"ActionPlanAdmin"}  # its editor has a key and compares values: tests/actionplans/test_plan_admin.py


def test_every_form_that_writes_is_one_of_the_common_kind(root):
    """Rows that are only read need neither key nor version."""
    writing = [one for one in admin.site._registry.values() if may(one, root, "add") or may(one, root, "change")]
    others = {type(one).__name__ for one in writing if not isinstance(one, VersionedAdmin)}

    assert writing
    assert others == OWN_PAGES | {"MessageAdmin"}  # a message is only read; the permission is that of «send again»


ROWS = {
    "institution": lambda: build.institution("one"),
    "agreement": lambda: Agreement.objects.create(
        institution=build.institution("one"), subject="همکاری", valid_from=build.APPROVAL_DAY
    ),
    "capability": lambda: Capability.objects.create(key="web", name="وب", name_en="Web"),
    "reviewreason": lambda: ReviewReason.objects.create(key="why", use="ask", title="علت", text="متن"),
    "cluster": build.cluster,
}
TEXTS = {
    "institution": ("name", "short_name"),
    "agreement": ("subject", "number"),
    "capability": ("name", "name_en"),
    "reviewreason": ("title", "text"),
    "cluster": ("name", "name_en"),
}


@pytest.mark.parametrize("kind", ROWS)
def test_changes_to_different_fields_are_merged(desk, kind):
    row = ROWS[kind]()
    address = reverse(f"admin:{row._meta.app_label}_{kind}_change", args=[row.pk])
    first, second = TEXTS[kind]
    opened = form_with(desk.get(address), first)

    desk.post(address, opened | {first: ["Theirs"]})
    desk.post(address, opened | {second: ["Mine"]})

    row.refresh_from_db()
    assert (getattr(row, first), getattr(row, second)) == ("Theirs", "Mine")


def test_only_the_field_that_both_changed_is_a_conflict_and_saving_again_keeps_the_rest(desk):
    row = ROWS["agreement"]()
    address = reverse("admin:council_agreement_change", args=[row.pk])
    opened, other = form_with(desk.get(address), "subject"), build.institution("two")
    theirs = {"subject": ["Theirs"], "valid_from": ["1403/01/01"], "institution": [other.pk]}

    desk.post(address, opened | theirs)
    refused = desk.post(address, opened | {"subject": ["Mine"], "number": ["A"]})
    desk.post(address, form_with(refused, "subject"))

    assert [one[1:] for one in refused.context["adminform"].form.conflicts] == [("Theirs", "Mine")]
    row.refresh_from_db()
    assert (row.subject, row.number, str(row.valid_from), row.institution) == ("Mine", "A", "2024-03-20", other)


@pytest.fixture
def network_page(desk, english):
    network = Network.objects.create(key="one", name="شبکه", kind="business", legal_form="consortium")
    network.members.create(firm=build_firms.firm(), joined_on=build.APPROVAL_DAY)
    address = reverse("admin:members_network_change", args=[network.pk]) + "?edit"
    return address, form_with(desk.get(address), "name")


def test_changes_to_an_inline_row_are_merged(desk, network_page):
    address, opened = network_page

    desk.post(address, opened | {"members-0-joined_on": ["2024-06-01"]})
    desk.post(address, opened | {"members-0-left_on": ["2025-06-01"]})

    member = NetworkMember.objects.get()
    assert (str(member.joined_on), str(member.left_on)) == ("2024-06-01", "2025-06-01")


def test_deleting_a_row_that_somebody_changed_asks_first(desk, network_page):
    address, opened = network_page
    desk.post(address, opened | {"members-0-joined_on": ["2024-06-01"]})

    refused = desk.post(address, opened | {"members-0-DELETE": ["on"]})

    assert NetworkMember.objects.exists()
    desk.post(address, form_with(refused, "name"))
    assert not NetworkMember.objects.exists()


def test_a_row_that_somebody_deleted_matters_only_if_it_was_edited(desk, network_page):
    address, opened = network_page
    NetworkMember.objects.all().delete()

    assert desk.post(address, opened | {"name": ["Mine"]}).status_code == 302
    refused = desk.post(address, opened | {"members-0-left_on": ["2025-06-01"]})

    assert "has deleted a row that you changed" in refused.text
    assert "2025-06-01" in refused.text
    assert desk.post(address, form_with(refused, "name")).status_code == 302
    assert (Network.objects.get().name, NetworkMember.objects.count()) == ("Mine", 0)


def test_a_form_sent_twice_adds_one_seat_and_leads_to_it(desk):
    institution = build.institution("one")
    address = reverse("admin:council_seat_add")
    typed = {"person": ["مینا کریمی"], "role": [Seat.Role.ACTOR], "institution": [str(institution.pk)]}
    typed |= {"valid_from": ["1403/01/15"], "is_voting": ["on"], "_continue": ["1"]}
    page = form_with(desk.get(address), "person") | typed

    answers = [desk.post(address, page) for _press in range(2)]

    [seat] = Seat.objects.all()
    assert [answer.url for answer in answers] == [reverse("admin:council_seat_change", args=[seat.pk])] * 2


def test_the_same_page_with_another_name_adds_another_row(desk):
    address = reverse("admin:council_institution_add")
    page = form_with(desk.get(address), "name") | {"kind": [Institution.Kind.choices[0][0]]}

    for key in ("one", "one", "two"):
        desk.post(address, page | {"name": [key]})

    assert sorted(Institution.objects.values_list("key", flat=True)) == ["one", "two"]


def test_a_refused_form_is_checked_anew_when_it_is_sent_again(desk):
    address = reverse("admin:council_institution_add")
    page = form_with(desk.get(address), "name") | {"name": [""]}

    answers = [desk.post(address, page) for _press in range(2)]

    assert [answer.status_code for answer in answers] == [200, 200]
    assert form_with(answers[1], "name")["sent_once"] == page["sent_once"]
