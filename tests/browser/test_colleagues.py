"""The pages for colleagues, recipients and replies in a real browser."""

import pytest
from django.urls import reverse

from members.services.colleagues import remove_representative
from members.services.enquiries import reply_to_enquiry, write_to_firm
from tests.members import build_firms
from tests.support import build

pytestmark = pytest.mark.release


def test_the_pages_are_right(look_over, firm_a, staff):
    build.cluster()
    firm = build_firms.representative(user=firm_a).firm
    colleague = build_firms.representative(firm, build.user("رضا کریمی"), position="فروش")
    removed = build_firms.representative(firm, build.user("مهتاب رستمی"))
    remove_representative(representative=removed, by=firm_a, reason="از اول دی در شرکت کار نمی‌کند.")
    enquiry = write_to_firm(firm=firm, name="نرگس", contact="narges@example.org", text="قیمت تعمیر ده رایانه؟")
    reply_to_enquiry(enquiry=enquiry, text="فردا پیش‌فاکتور می‌فرستیم.", by=firm_a)
    write_to_firm(firm=firm, name="کاوه", contact="+989121234567", text="پنجشنبه باز هستید؟")
    own = [
        reverse(f"members:desk_{name}", args=[firm.tracking_code]) for name in ("people", "notifications", "enquiries")
    ]
    own.append(reverse("members:desk_people_remove", args=[firm.tracking_code, colleague.pk]))
    admin = [
        reverse("admin:members_representative", args=[row.pk, act])
        for row, act in ((colleague, "remove"), (removed, "restore"))
    ]

    look_over(*own, user=firm_a)
    look_over(*admin, user=staff)
