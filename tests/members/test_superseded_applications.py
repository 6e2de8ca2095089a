"""A rejected firm that has registered again is one firm."""

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from members.domain.checklist import CHECKS
from members.domain.superseded import find_successor
from members.hooks.start import own_firms
from members.models import Firm
from members.services import answers, corrections, registration
from members.services.merging import merge_firms
from members.services.review import approve_firm
from tests.members import build_firms
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
REFUSAL = "registered under another application"
TASK = "The application was rejected"


@pytest.fixture
def owner(client):
    user = build.user()
    client.force_login(user)
    return user


@pytest.fixture
def rejected(owner):
    return build_firms.representative(build_firms.firm("Karun", state="rejected"), owner).firm


@pytest.fixture
def admit(rejected, owner, staff):
    def register(answer="same", user=owner, **fields):
        firm = build_firms.representative(build_firms.firm(state="applied", **fields), user).firm
        checklist = [{"check": name, "found": "right"} for name in CHECKS]
        checklist += [{"look_alike": rejected.tracking_code, "found": answer}] if answer else []
        return approve_firm(firm=firm, by=staff, seen=firm.row_version, checklist=checklist).firm

    return register


def test_account_has_one_firm(client, owner, admit):
    assert TASK in client.get(reverse("accounts:home")).text
    member = admit()
    assert own_firms(owner) == [member]
    assert TASK not in client.get(reverse("accounts:home")).text


@pytest.mark.parametrize("page", ["desk_firm", "register_track"])
def test_pages_offer_no_reapplying(client, rejected, admit, page):
    url = reverse(f"members:{page}", args=[rejected.tracking_code])
    assert "Apply again" in client.get(url).text
    admit()
    text = client.get(url).text
    assert REFUSAL in text
    assert "Apply again" not in text


def test_no_service_reopens_it(rejected, owner, staff, admit):
    draft = registration.reopen_application(firm=rejected, by=owner, payload={})
    admit()
    with pytest.raises(ValidationError, match=REFUSAL):
        answers.apply_again(firm=rejected, by=owner)
    with pytest.raises(ValidationError, match=REFUSAL):
        registration.reopen_application(firm=rejected, by=owner, payload={})
    with pytest.raises(ValidationError, match=REFUSAL):
        registration.send_draft(draft=draft, values={})
    with pytest.raises(ValidationError, match=REFUSAL):
        corrections.reopen_application(firm=rejected, by=staff, reason="Mistake")


@pytest.mark.parametrize("field", ["name", "national_id"])
def test_own_firm_needs_no_answer(rejected, admit, field):
    member = admit(None, **{field: getattr(rejected, field)})
    assert find_successor(rejected) == member


def test_second_firm_supersedes_nothing(rejected, admit):
    admit(None)
    admit("other", name=rejected.name)
    assert find_successor(rejected) is None


def test_strangers_number_reveals_nothing(rejected, admit):
    admit(None, build.user(), national_id=rejected.national_id)
    assert find_successor(rejected) is None


def test_rejected_applicant_gains_no_access(rejected, owner, admit):
    member = admit(user=build.user())
    assert find_successor(rejected) == member
    assert own_firms(owner) == [rejected]


def test_successor_follows_a_merge(rejected, staff, admit):
    keep = build_firms.firm()
    merge_firms(keep=keep, duplicate=admit(), by=staff)
    assert find_successor(rejected) == keep


def test_leaving_lifts_the_refusal(rejected, owner, admit):
    Firm.objects.filter(pk=admit().pk).update(state="left")
    assert answers.apply_again(firm=rejected, by=owner).firm.state == "applied"
