"""What a firm's people find where they land: what is asked of the firm, and switches for what everybody sees."""

import datetime as dt

import pytest
from django.urls import reverse
from django.utils import timezone

from accounts.registries.start import Ask, Panel, Place
from filing.models import StateChange
from members.hooks.start import firm_parts, firms_on_start
from members.models import Enquiry, Firm, FirmReview
from persian.jalali import today
from tests.members import build_firms
from tests.members.build_firms import account_url

pytestmark = pytest.mark.django_db
HIDDEN = dict.fromkeys(("is_listed", *Firm.CONSENTS), False)


@pytest.fixture(autouse=True)
def alone(monkeypatch):
    """Without the rooms above."""
    monkeypatch.setattr(firms_on_start, "_providers", [])


def own(user, **fields):
    firm = build_firms.firm(**fields)
    build_firms.representative(firm, user)
    return firm


def asked(user):
    return {part.title: (part.due or part.since, part.url) for part in firm_parts(user) if isinstance(part, Ask)}


def enquiry(firm, name="مشتری", days=2):
    written_at = timezone.now() - dt.timedelta(days)
    return Enquiry.objects.create(firm=firm, name=name, contact="a@example.org", text="سلام", written_at=written_at)


def test_what_a_firm_owes_is_asked_until_it_is_done(firm_a):
    firm = own(firm_a, active_since=build_firms.LONG_AGO, confirmed_until=today() + dt.timedelta(10))
    due = build_firms.return_round()
    enquiry(firm, days=5)
    letter = enquiry(firm)

    found = asked(firm_a)
    confirm = found.pop("آیا مشخصات عمومی شما همچنان درست است؟")
    assert found == {
        "پرسشنامه سال ۱۴۰۳": (due.due_on, account_url(firm, "firm_return", 1403)),
        "۲ پیام به بنگاه": (today() - dt.timedelta(5), account_url(firm, "desk_enquiries")),
    }
    assert confirm[0] == firm.confirmed_until

    build_firms.firm_return(firm)
    Enquiry.objects.exclude(pk=letter.pk).delete()
    Firm.objects.update(confirmed_until=today() + dt.timedelta(60))
    assert list(asked(firm_a)) == ["۱ پیام به بنگاه"]


@pytest.mark.parametrize(
    ("state", "title"),
    [
        ("more_information", "برای بررسی درخواست، اطلاعات بیشتری لازم است"),
        ("rejected", "درخواست عضویت رد شده است"),
        ("applied", None),
    ],
)
def test_an_application_asks_only_when_the_firm_has_the_next_word(firm_a, staff, state, title):
    firm = own(firm_a, state=state)
    step = FirmReview.objects.create(firm=firm, round=1, act="asked", by=staff)

    assert asked(firm_a) == ({title: (timezone.localdate(step.at), account_url(firm, "desk_firm"))} if title else {})
    assert [type(part) for part in firm_parts(firm_a)].count(Panel) == (title is None)  # “under review”


def test_who_acts_for_no_firm_is_told_how_one_joins(firm_a):
    firm = own(firm_a)
    firm.representatives.update(left_at=timezone.now())

    [panel] = firm_parts(firm_a)

    assert [row.url for row in panel.rows] == [reverse("members:register_start")]


def test_a_room_above_adds_to_all_firms_at_once(firm_a):
    first, second = own(firm_a, name="الف"), own(firm_a, name="ب")
    seen = []
    firms_on_start.register(1, lambda firms, user: seen.append((firms, user)) or [Panel(title="بالا", place="x")])

    parts = firm_parts(firm_a)

    assert seen == [([first, second], firm_a)]
    assert [part.key for part in parts if isinstance(part, Place)] == [first.tracking_code, second.tracking_code]
    assert "بالا" in [part.title for part in parts if isinstance(part, Panel)]


def press(client, firm, consent, is_on):
    answer = client.post(account_url(firm, "desk_list"), {"consent": consent, "is_on": is_on})
    firm.refresh_from_db()
    return answer


def test_one_press_lists_the_firm_and_one_takes_it_back(client, firm_a):
    firm = own(firm_a, about="سامانه می‌سازیم", **HIDDEN)
    firm.reviews.create(round=1, act="added")  # by staff, who did not ask it
    client.force_login(firm_a)
    page = client.get(account_url(firm, "account_profile")).text
    assert page.index("بنگاه در فهرست اعضا نیست. اطلاعات تماس") < page.index("سامانه می‌سازیم")  # what would be read

    assert press(client, firm, "is_listed", "yes").url == account_url(firm, "account_profile")
    assert (firm.is_listed, firm.shows_about, firm.entry.about) == (True, True, "سامانه می‌سازیم")
    press(client, firm, "shows_capabilities", "no")
    assert (firm.is_listed, firm.shows_capabilities) == (True, False)
    press(client, firm, "is_listed", "no")
    assert not Firm.objects.filter(entry__isnull=False).exists()
    assert "فهرست عمومی نمایش داده می‌شود» غیرفعال شد." in client.get(account_url(firm, "account_profile")).text
    press(client, firm, "is_listed", "yes")

    assert (firm.is_listed, firm.shows_about, firm.shows_capabilities) == (True, True, False)  # what it chose stays
    assert list(StateChange.objects.order_by("pk").values_list("why", flat=True)) == [
        "listed with everything",
        "لغو رضایت: توانمندی‌های بنگاه برای عموم نمایش داده می‌شود",
        "لغو رضایت: بنگاه در فهرست عمومی نمایش داده می‌شود",
        "بنگاه در فهرست عمومی نمایش داده می‌شود",
    ]


def test_no_other_switch_and_nobody_else_s_firm_is_pressed(client, firm_a, firm_b):
    firm, other = own(firm_a, **HIDDEN), build_firms.firm(**HIDDEN)
    client.force_login(firm_a)

    assert press(client, firm, "is_sample", "yes").status_code == 404
    assert press(client, other, "is_listed", "yes").status_code == 404
    Firm.objects.filter(pk=firm.pk).update(state="suspended")
    press(client, firm, "is_listed", "yes")
    assert not Firm.objects.filter(is_listed=True).exists()


def test_a_message_is_marked_as_answered_by_its_firm_alone(client, firm_a):
    firm, other = own(firm_a), build_firms.firm()
    letter, foreign = enquiry(firm), enquiry(other)
    client.force_login(firm_a)
    page = account_url(firm, "desk_enquiries")

    for wrong in (foreign.pk, "x", "", "9" * 30):
        assert client.post(page, {"answered": wrong}).status_code == 404
    assert client.post(page, {"answered": letter.pk}).url == page
    first = Enquiry.objects.get(pk=letter.pk).answered_at
    client.post(page, {"answered": letter.pk})

    assert list(Enquiry.objects.waiting()) == [foreign]
    assert Enquiry.objects.get(pk=letter.pk).answered_at == first
    assert "پاسخ داده شد" in client.get(page).text
