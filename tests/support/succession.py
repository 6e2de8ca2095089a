"""An office's email or mobile passes from Reza to Mina: the pages that can give her access, and their question."""

import re

from django.test import Client
from django.urls import reverse

from accounts.models import User, canonical
from accounts.registries import affiliations
from market.models import BuyerApplication
from members.services.colleagues import remove_representative
from members.services.people import invite_representative, token_of
from tests.accounts.codes import code_sent_to, letters_to
from tests.handover import build_handover
from tests.members import build_firms, registering
from tests.simulation.browser import Browser
from tests.support import build
from tests.support.account_steps import sign_in
from tests.support.forms import submit_form

EMAIL = "info@office.example"
MOBILE = "+989161234567"


class Office:
    """Reza has an account at the office's address, and a session. Each route returns the page after one attempt."""

    def __init__(self, address=EMAIL, **other_address):
        self.address = address
        self.clerk = build.user("Clerk", is_staff=True, is_superuser=True)
        self.admin = Client()
        self.admin.force_login(self.clerk)
        self.reza = build.user("Reza", language="en", **{"email": None} | canonical(address) | other_address)
        self.his_session = sign_in(address).client
        self.firm = build_firms.firm("Looms", name_en="Looms", contact_person="Reza", contact_email=EMAIL)
        self.buyer = build.institution()

    @property
    def holder(self):
        return User.objects.find(self.address)

    def remove_reza(self):
        row = build_firms.representative(self.firm, self.reza)
        remove_representative(representative=row, by=self.clerk, reason="He has left.")

    def invite(self):
        invitation = self.firm.invitations.open().first()
        invitation = invitation or invite_representative(firm=self.firm, contact=self.address, by=self.clerk)
        return reverse("members:desk_join", args=[token_of(invitation)])

    def verify(self, client):
        page = submit_form(client, self.invite(), button="This is not my account")
        return page.form("code").submit({"code": code_sent_to(self.address)})

    def invitation(self, name):
        page = self.verify(Client()) if self.holder else open_page(Client(), self.invite())
        form = page.find_form("full_name")
        return form.submit({"full_name": name}) if form else page

    def registration(self, name, client=None):
        registering.prepare()
        client = client or Client()
        token, self.draft = registering.begin(client, self.address)
        registering.fill_all(token, contacts={"contact_person": name})
        return submit_form(client, registering.address(token, "check"), {"code": code_sent_to(self.address)})

    def institution(self, name):
        values = {"institution": self.buyer.pk, "contact": self.address, "full_name": name}
        return submit_form(self.admin, reverse("admin:council_institutionagent_add"), values)

    def application(self, name):
        BuyerApplication.objects.get_or_create(organisation="Water board", name=name, contact=self.address)
        url = reverse("admin:market_buyer_applications")
        return submit_form(self.admin, url, {"institution": self.buyer.pk}, button="Approve")

    def network(self, name):
        values = {"network": build_handover.network().pk, "person": self.address, "full_name": name}
        url = reverse("admin:handover_networkofficer_add")
        return submit_form(self.admin, url, values | {"valid_from": "1403/01/01"})

    def first_account(self, name):
        values = {"firm": self.firm.tracking_code, "full_name": name, "contact": self.address}
        return submit_form(self.admin, reverse("admin:members_firm_account"), values)

    def edit_reza(self, **values):
        return submit_form(self.admin, reverse("admin:accounts_user_change", args=[self.reza.pk]), values)


def open_page(client, url):
    browser = Browser(None, lambda: None)
    browser.client = client
    return browser.open(url)


def choices(page):
    """The answers that the page offers, by their first word."""
    values = page.tree.xpath("//input[@type='radio'][@name='same_person']/@value")
    return {value.partition(":")[0]: value for value in values}


def answer(page, word, *, twice=False, **values):
    assert word in choices(page), page.text
    return page.form("same_person").submit({"same_person": choices(page)[word]} | values, twice=twice)


def has_access(user):
    return bool(affiliations.current(user))


def has_session(client):
    return client.get(reverse("accounts:home")).status_code == 200


def activation_link(address):
    return re.search(r"https://portal\.example(\S+/invitation/\S+)", letters_to(address).last().body)[1]
