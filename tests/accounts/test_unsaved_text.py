"""The page that shows unsaved text shows no hidden or chosen values."""

import pytest
from django.utils import timezone

from members.models import Representative
from tests.members import build_firms
from tests.simulation.browser import Browser
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "cluster")]


@pytest.mark.parametrize(("page", "field"), [("desk_profile", "about"), ("desk_change", "name")])
def test_removed_colleague_sees_only_text(page, field):
    firm = build_firms.firm(name="Karun", sections=[build_firms.section()])
    leaver = build_firms.representative(firm, build.user(language="en")).user
    form = Browser(leaver, lambda: None).open(build_firms.account_url(firm, page)).form(field)
    Representative.objects.update(left_at=timezone.now())

    shown = form.submit({field: "draft"}).tree.xpath("//*[@id='typed']//bdi/text()")

    assert set(shown) - {"Karun", firm.city, firm.national_id} == {"draft"}
