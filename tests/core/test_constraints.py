"""Check constraints made by ``always`` are validated before a row is saved."""

import pytest
from django.core.exceptions import ValidationError
from django.db.models import Q

from actionplans.models import ActionPlan
from core.db.constraints import always

pytestmark = [pytest.mark.django_db, pytest.mark.engines]


def test_a_row_that_breaks_the_constraint_gets_its_message():
    rule = always(Q(weight__lte=100), "rule", "Too heavy.")

    rule.validate(ActionPlan, ActionPlan(weight=100))
    with pytest.raises(ValidationError, match="Too heavy"):
        rule.validate(ActionPlan, ActionPlan(weight=101))


def test_a_condition_may_name_a_foreign_key_by_its_column():
    rule = always(Q(lead_id__isnull=False), "rule", "No lead.")

    assert rule.validate(ActionPlan, ActionPlan(lead_id=1)) is None
