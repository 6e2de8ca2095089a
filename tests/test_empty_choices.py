"""No form demands a choice from an empty list, not even on a new portal. The check itself runs on every page."""

import pytest
from django import forms
from django.http import HttpResponse
from django.urls import reverse

from council.models import Section
from members.models import Firm
from tests.members import build_firms
from tests.support import build
from tests.support.addresses import named_addresses
from tests.support.forms import submit_form
from tests.support.page_faults import reject_empty_choices

pytestmark = pytest.mark.usefixtures("english", "cluster")


class SectorForm(forms.Form):
    name = forms.CharField()
    sectors = forms.ModelMultipleChoiceField(Section.objects.all(), widget=forms.CheckboxSelectMultiple)


def open_all(client, **parameters):
    names = [name for name, needed in named_addresses().items() if set(needed) == set(parameters) and " " not in name]
    assert names
    for name in names:
        response = client.get(reverse(name, kwargs=parameters), follow=True)
        response.getvalue()  # closes a download
        assert response.status_code < 500, name


def test_empty_choice_fails_the_test(rf):
    view = reject_empty_choices(lambda request: HttpResponse(str(SectorForm()["name"])))
    with pytest.raises(AssertionError, match=r"SectorForm\.sectors"):
        view(rf.get("/"))
    build_firms.section()
    assert view(rf.get("/")).status_code == 200


@pytest.mark.long
def test_forms_of_a_new_portal(client):
    client.force_login(build.user(is_staff=True, is_superuser=True))
    open_all(client)


def test_forms_of_the_first_member(client):
    person = build_firms.representative()
    client.force_login(person.user)
    open_all(client, tracking=person.firm.tracking_code)


@pytest.mark.parametrize("state", [Firm.State.ACTIVE, Firm.State.REJECTED])
def test_firm_is_renamed_without_sectors(client, state):
    firm = build_firms.firm(state=state)
    client.force_login(build_firms.representative(firm).user)
    submit_form(client, reverse("members:desk_change", args=[firm.tracking_code]), {"name": "Karun"}).accepted()
    firm.refresh_from_db()
    assert firm.name == "Karun" or firm.changes.get().after == {"name": "Karun"}


def test_existing_sectors_are_required(client):
    build_firms.section()
    person = build_firms.representative()
    client.force_login(person.user)
    page = submit_form(client, reverse("members:desk_change", args=[person.firm.tracking_code]), {"name": "Karun"})
    assert list(page.response.context["form"].errors) == ["sections"]


def test_admin_says_what_to_add_first(client):
    client.force_login(build.user(is_staff=True, is_superuser=True))
    url = reverse("admin:reports_priceindex_add")
    assert "First add to the list of programme years." in client.get(url).text
    assert "First add to the list of programme years." in submit_form(client, url, button="Save").text
    build.year()
    assert "First add to the list" not in client.get(url).text


def test_vacancy_form_says_what_to_add_first(client):
    client.force_login(build_firms.representative().user)
    assert "The secretariat must first add capabilities" in client.get(reverse("trainings:job_new")).text
