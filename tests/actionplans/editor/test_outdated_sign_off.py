"""A drafted handover text cannot be adopted once its sign-off is withdrawn."""

import pytest
from django.core.exceptions import ValidationError

from council.models import Decision
from handover.services.closing import propose_sign_off, withdraw_closing
from tests.actionplans.approved_plan import MEETING_DAY, adopt

pytestmark = pytest.mark.django_db


def test_handover_text_needs_the_sign_off(meeting, staff):
    decision = propose_sign_off(meeting=meeting, held_on=MEETING_DAY, exception="", by=staff)

    withdraw_closing(decision=decision, by=staff)

    for text, text_en in ((f"{decision.text} با سپاس.", ""), ("با سپاس.", decision.text_en)):
        Decision.objects.filter(pk=decision.pk).update(text=text, text_en=text_en)
        with pytest.raises(ValidationError) as refusal:
            adopt(staff)
        assert refusal.value.code == "text outdated"
