"""Finding capabilities in the registration, and choosing what is public."""

import pytest

from members.models import Firm
from members.views.registration.steps import checked_forms, values_of
from tests.members import build_firms, registering
from tests.members.registering import address, begin, draft_of, fill, fill_all
from tests.reports.shown import shown

pytestmark = pytest.mark.django_db


@pytest.fixture
def token(client):
    registering.prepare()
    return begin(client)[0]


def boxes(response, name):
    found = shown(response).all("input", name=name)
    return {box.attributes["value"]: "checked" in box.attributes for box in found}


def test_a_synonym_finds_a_capability_with_and_without_script(client, token):
    build_firms.capability("repair", "تعمیر رایانه و تلفن همراه", other_words="تعمیر موبایل، تعمیر گوشی")

    page = client.get(address(token, "what"), {"q": "تعمير موبايل"})

    assert list(boxes(page, "capabilities")) == ["repair"]
    assert any("موبایل" in label.attributes.get("data-find", "") for label in shown(page).all("label"))


@pytest.mark.parametrize(("chosen", "warnings"), [([], 1), (["web"], 0)])
def test_an_applicant_without_capabilities_is_warned(client, token, chosen, warnings):
    fill_all(token, what={"capabilities": chosen})

    assert len(shown(client.get(address(token, "check"))).all("div", class_="no-capabilities")) == warnings


@pytest.mark.parametrize("ticked", [[], ["shows_city"], list(Firm.BY_ONE_CHOICE)])
def test_a_tick_means_show(client, token, ticked):
    opened = client.get(address(token, "public"))
    assert boxes(opened, "shown") == dict.fromkeys(Firm.BY_ONE_CHOICE, True)
    marker = shown(opened).one("input", name="asks_shown").attributes["value"]
    fill_all(token)

    fill(client, token, "public", hidden=[], asks_shown=marker, shown=ticked)

    expected = {name: name in ticked for name in Firm.BY_ONE_CHOICE}
    forms = checked_forms(draft_of(token))
    assert forms
    assert all(form.is_valid() for _step, form in forms)
    values = values_of(forms)
    assert {name: values[name] for name in expected} == expected
    assert boxes(client.get(address(token, "public")), "shown") == expected
