"""Having a role in the admin does not open what a reporter was promised to stay closed."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from filing.uploads import store_file
from market.models import ProcurementCase
from members.models import FirmReview
from tests.market import build_cases
from tests.members import build_firms
from tests.support import build
from tests.support.papers import PDF

pytestmark = pytest.mark.django_db


def test_audit_log_and_files_follow_the_case(client, staff, administrator):
    build_cases.case(by=build.user("Reporter"), files=[store_file(SimpleUploadedFile("tender.pdf", PDF), by=None)])
    pages = {
        "filing_statechange_changelist": "Reporter",
        "filing_storedfile_changelist": "tender.pdf",
    }
    for user in (staff, administrator):
        client.force_login(user)
        for name, text in pages.items():
            assert (text in client.get(reverse(f"admin:{name}")).text) == (user == staff)


def test_buyer_on_staff_sees_no_report(client, staff):
    about_them = build_cases.case(buyer=build_cases.union(user=staff), need_number="1")
    other = build_cases.case(need_number="1")
    client.force_login(staff)
    assert list(ProcurementCase.objects.visible_to(staff)) == [other]
    assert about_them.code not in client.get(reverse("admin:market_procurementcase_change", args=[other.pk])).text


def test_member_on_staff_sees_no_notes(client, staff, facilitator):
    firm = build_firms.firm()
    build_firms.representative(firm, facilitator)
    FirmReview.objects.create(firm=firm, round=1, act="asked", message="-", note="Doubtful", by=staff)
    urls = [
        reverse("admin:market_procurementcase_change", args=[build_cases.row(firm=firm, note="Doubtful").pk]),
        reverse("admin:members_review", args=[firm.pk]),
        reverse("admin:members_firm_change", args=[firm.pk]) + "?tab=history",
    ]
    for user in (staff, facilitator):
        client.force_login(user)
        for url in urls:
            assert ("Doubtful" in client.get(url).text) == (user == staff)
