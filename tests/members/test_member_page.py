"""Staff add and edit members, and enter what a member gave on paper or by phone."""

import datetime as dt

import pytest

from members.models import DirectoryEntry, Firm, FirmReturn
from members.registries import staff_page as registry
from members.services.returns import close_round
from persian.jalali import today
from tests.members import build_firms
from tests.members.staff_pages import acts_of, browser_of, edit, messages_of, page_of, url
from tests.support import build

FIGURES = {"staff": "3", "women": "2", "graduates": "0", "sales_band": "under_1", "exports": "0", "local_sales": "0"}


@pytest.fixture
def office(staff):
    build_firms.allow_producers()
    return browser_of(staff)


def add(office, **values):
    return office.open(url("admin:members_firm_add")).form("contact_phone").submit(values)


def test_a_name_and_a_mobile_number_make_a_member_who_is_told_and_not_listed(office):
    page = add(office, name="زهرا بافنده", contact_phone="۰۹۱۳ ۱۱۱ ۲۲۳۳").accepted()

    firm = Firm.objects.get()
    assert page.url == url("admin:members_firm_change", firm.pk)
    assert (firm.legal_kind, firm.state, firm.active_since, firm.size) == ("producer", "active", today(), "")
    assert (acts_of(firm), DirectoryEntry.objects.count()) == (["added"], 0)
    assert [to for to, _body in messages_of()] == ["+989131112233"]


def test_a_consent_given_with_the_entry_lists_the_member_and_says_how_it_was_given(office, staff):
    add(office, name="زهرا بافنده", contact_phone="09131112233", channel="paper").accepted()

    firm = Firm.objects.get()
    assert (firm.entry.name, firm.entry.public_phone) == ("زهرا بافنده", "")
    assert list(firm.reviews.filter(act="consent").values_list("reasons", "by")) == [(["paper"], staff.pk)]


def test_what_each_type_of_member_lacks_is_said_and_nothing_typed_is_lost(office, case):
    company = {"legal_kind": "company", "city": "یزد", "size": "micro"}
    taken = build_firms.firm().national_id
    for values, error in [
        ({}, "needs a mobile number"),
        ({"contact_phone": "03533334444"}, "needs a mobile number"),
        ({"contact_phone": "twelve"}, "digits"),
        (company | {"size": "huge"}, "Select a valid choice"),
        (company | {"national_id": taken, "is_different": "on"}, "Another active firm has this national ID"),
    ]:
        with case(error=error):
            page = add(office, name="زهرا بافنده", **values)
            assert (page.status, Firm.objects.count()) == (422, 1)
            assert error in page.text
            assert page.form("contact_phone").values["name"] == ["زهرا بافنده"]


def test_no_producer_is_added_where_the_cluster_does_not_allow_them(staff):
    build.cluster()

    page = add(browser_of(staff), name="زهرا بافنده", contact_phone="09131112233", legal_kind="producer")

    assert (page.status, Firm.objects.count()) == (422, 0)
    assert "freelancer" not in page.text


def test_tick_covers_only_the_shown_members(office):
    build_firms.producer("Maryam", contact_phone="09131112233")
    build_firms.producer("Sara", contact_phone="09131112244")
    asked = add(office, name="Zahra", contact_phone="09131112233")

    again = asked.form("is_different").submit({"contact_phone": "09131112244", "is_different": "on"})

    assert "Sara" in again.text
    assert Firm.objects.count() == 2


def test_a_similar_member_is_shown_until_staff_say_that_this_is_another(office):
    build_firms.producer("مریم بافنده", contact_phone="09131112233")

    page = add(office, name="زهرا بافنده", contact_phone="+98 913 111 2233")
    assert page.status == 422
    assert "مریم بافنده" in page.text
    assert "the same mobile number" in page.text

    page.form("is_different").submit({"is_different": "on"}).accepted()
    sister = Firm.objects.get(name="زهرا بافنده")
    edit(office, sister, name="زهرا بافنده‌پور").accepted()


def test_an_edit_is_published_recorded_with_both_values_and_told(office, staff):
    firm = build_firms.firm("کارون", language="en")
    person = build_firms.representative(firm).user

    edit(office, firm, city="آبادان", sections=[build_firms.section().pk]).accepted()

    assert (DirectoryEntry.objects.get().city, firm.sections.count()) == ("آبادان", 1)
    assert f"{staff} Field Before After City اهواز آبادان" in page_of(office, firm, tab="history").text
    [(to, body)] = messages_of()
    assert to == person.email
    assert "Changed: city, sectors." in body


def test_saving_without_a_change_records_and_sends_nothing(office):
    firm = build_firms.producer(city="")

    edit(office, firm).accepted()

    assert (acts_of(firm), messages_of(), firm.row_version) == ([], [], 0)


def test_a_new_consent_needs_the_way_it_was_given_and_a_withdrawal_does_not(office):
    firm = build_firms.producer()

    assert edit(office, firm, is_listed="on").errors[-1].endswith("Specify how the member gave consent.")
    assert not DirectoryEntry.objects.exists()

    edit(office, firm, is_listed="on", shows_city="on", channel="phone").accepted()
    assert DirectoryEntry.objects.get().city == "اهواز"

    edit(office, firm, is_listed=None).accepted()
    assert not DirectoryEntry.objects.exists()
    assert list(firm.reviews.values_list("act", "reasons")) == [("consent", ["phone"]), ("consent", [])]


def test_an_open_form_does_not_bring_back_a_consent_that_was_withdrawn_meanwhile(office):
    firm = build_firms.producer(is_listed=True)
    form = page_of(office, firm).form("row_version")
    edit(office, firm, is_listed=None).accepted()

    page = form.submit({"city": "یزد", "channel": "phone"})

    firm.refresh_from_db()
    assert (page.status, firm.is_listed, firm.city) == (200, False, "یزد")


@pytest.mark.usefixtures("second_clerk")
def test_only_staff_who_never_represented_the_firm_can_edit_it(office, staff, facilitator):
    firm = build_firms.firm()
    values = page_of(office, firm).form("row_version").values | {"city": "یزد"}
    build_firms.representative(firm, staff)

    for browser in (office, browser_of(facilitator)):
        page = page_of(browser, firm)
        assert page.form("row_version").buttons == []
        assert browser.post(page.url, values).status == 403


def test_a_survey_given_by_phone_counts_and_is_marked_until_the_member_corrects_it(facilitator):
    firm, survey = build_firms.producer(active_since=build_firms.LONG_AGO), build_firms.return_round()
    office = browser_of(facilitator)
    late = office.open(url("admin:members_returnround_change", survey.pk))
    form = office.open(next(link for link in late.links if "/survey/" in link)).form("staff")

    assert form.submit(FIGURES).status == 422
    assert form.submit(FIGURES | {"channel": "phone"}).accepted().url == late.url

    survey.refresh_from_db()
    assert list(survey.sums.values()) == [[1, 3, 2, 0, 0, 0, 0]]
    assert "Entered by staff By phone" in page_of(office, firm, tab="surveys").text
    assert [to for to, _body in messages_of()] == [firm.contact_mobile]

    own = browser_of(build_firms.representative(firm).user)
    page = own.open(url("members:firm_return", firm.tracking_code, survey.year.year))
    assert "Entered by staff" in page.text
    page.form("staff").submit({"staff": "4"}).accepted()
    assert list(FirmReturn.objects.values_list("staff", "channel")) == [(4, "")]


def test_a_survey_that_closed_meanwhile_shows_what_was_typed(office, staff):
    firm, survey = build_firms.producer(active_since=build_firms.LONG_AGO), build_firms.return_round()
    form = office.open(url("admin:members_firm_survey", firm.pk, survey.year.year)).form("staff")
    close_round(return_round=survey, by=staff)

    page = form.submit(FIGURES | {"staff": "4711", "channel": "paper"})

    assert (page.status, "4711" in page.source, FirmReturn.objects.count()) == (409, True, 0)
    assert not [link for link in page_of(office, firm, tab="surveys").links if "/survey/" in link]


def test_an_invited_producer_takes_over_the_page_and_a_corrected_number_revokes_the_link(office):
    firm = build_firms.producer("زهرا بافنده")

    def invite():
        office.open(url("admin:members_firm_action", firm.pk, "invite")).form(action="invite").submit().accepted()
        return messages_of("members.invitation")[-1][1].split()[-1]

    mistaken = invite()
    assert not [link for link in page_of(office, firm).links if "invite" in link]
    edit(office, firm, contact_phone="09139998877").accepted()
    assert browser_of(None).get(mistaken).status == 410

    page = browser_of(None).open(invite()).form("position").submit().accepted()

    assert page.url == "/accounts/"
    assert f"/members/desk/{firm.tracking_code}/settings/" in page.links
    assert list(firm.representatives.values_list("user__full_name", "user__mobile")) == [
        ("زهرا بافنده", "+989139998877")
    ]


def test_staff_write_to_a_member_and_confirm_its_details(office):
    firm = build_firms.producer(is_listed=True, confirmed_until=today() - dt.timedelta(days=400))
    assert not DirectoryEntry.objects.exists()

    office.open(url("admin:members_firm_action", firm.pk, "message")).form("text").submit({"text": "نخ رسید."})
    office.open(url("admin:members_firm_action", firm.pk, "confirm")).form(action="confirm").submit().accepted()

    [(to, body)] = messages_of("members.from_staff")
    assert (to, body.strip().endswith("نخ رسید."), DirectoryEntry.objects.count()) == (firm.contact_mobile, True, 1)


@pytest.mark.parametrize("state", ["applied", "active", "suspended", "left", "rejected"])
def test_every_link_of_the_page_opens(office, facilitator, state):
    firm = build_firms.producer(state=state, is_listed=True)

    for browser in (office, browser_of(facilitator)):
        own = [link for link in page_of(browser, firm).links if f"/firm/{firm.pk}/" in link or firm.slug in link]
        assert len(own) > 4
        assert {link: browser.get(link).status for link in own} == dict.fromkeys(own, 200)


def test_other_apps_add_figures_and_timeline_entries_that_can_be_filtered_and_exported(office, monkeypatch):
    firm, visits = build_firms.firm(), registry.Kind("visits", "Visits", "pin")
    for name in ("figures", "timeline"):
        monkeypatch.setattr(registry, name, registry.Panels())
    registry.figures.register(1, lambda _firm, _user: registry.Figure("Last visit", "18 Dey"))
    entries = [
        registry.Entry(visits, dt.date(2024, 5, 1), "=Site visit"),
        registry.Entry(registry.Kind("dues", "Dues"), dt.date(2024, 6, 1), "Dues paid"),
    ]
    registry.timeline.register(1, lambda _firm, _user: entries)

    everything, filtered = page_of(office, firm).text, page_of(office, firm, kind="visits").text

    assert "Last visit 18 Dey" in everything
    assert everything.index("Dues paid") < everything.index("Site visit")
    assert ("Site visit" in filtered, "Dues paid" in filtered) == (True, False)
    assert "Visits,'=Site visit" in page_of(office, firm, export="timeline").source


def test_the_english_member_list_translates_cities(client, staff):
    build_firms.firm(city="اهواز")
    client.force_login(staff)

    assert "<bdi>Ahvaz</bdi>" in client.get("/en/admin/members/firm/").text
