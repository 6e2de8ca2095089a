"""A rule, whose question is written once, says of each row what Django's own constraint says."""

import datetime as dt

import pytest
from django.core.exceptions import ValidationError
from django.db.models import CheckConstraint, F, Q
from django.db.models.functions import Length

from actionplans.models import ActionPlan, Activity
from core.db.constraints import always

pytestmark = [pytest.mark.django_db, pytest.mark.engines]
DAY = dt.date(2024, 5, 1)
CONDITIONS = [
    Q(weight__gte=0, weight__lte=100),
    Q(stopped_on__isnull=True) | Q(weight__gt=F("number") * 2),
    Q(stopped_on__isnull=True),
    ~Q(title="") & Q(title__startswith=F("title_en")),
    Q(state__in=["draft", "stopped"], is_sample=True),
    Q(weight__gt=Length("title")),
]
ROWS = [
    {},
    {"title": "برنامه", "title_en": "بر", "weight": 7, "number": 3, "is_sample": True},
    {"title": "برنامه", "title_en": "x", "weight": 6, "number": 3, "stopped_on": DAY, "state": "stopped"},
    {"title": "100%", "title_en": "%", "weight": 101, "number": None, "stopped_on": DAY},
    {"title": None, "weight": None, "number": 3, "stopped_on": DAY, "is_sample": True},
    {"title": "\0", "title_en": "", "weight": "0.5", "number": 0, "stopped_on": "2024-05-01"},
]


def verdicts(rule, **options):
    """What it says of each row, in turn: the question of the first is asked of those after it."""
    return [verdict(rule, ActionPlan(**row), **options) for row in ROWS]


def verdict(rule, row, **options):
    try:
        rule.validate(type(row), row, **options)
    except ValidationError as error:
        return error.messages
    return "kept"


@pytest.mark.parametrize("condition", CONDITIONS, ids=str)
def test_it_says_what_django_says(condition):
    words = "So nicht."
    known = CheckConstraint(condition=condition, name="rule", violation_error_message=words)

    said = verdicts(always(condition, "rule", words))

    assert said == verdicts(known)
    assert "kept" in said
    assert [words] in said


def test_a_column_that_is_left_out_is_not_judged():
    rule = always(Q(weight__lte=100), "rule")

    assert verdict(rule, ActionPlan(weight=101)) != "kept"
    assert verdict(rule, ActionPlan(weight=101), exclude={"weight"}) == "kept"


def test_what_the_database_fills_in_is_judged():
    for rule in (always(Q(after_year=""), "rule"), always(~Q(after_year=""), "rule")):
        assert verdict(rule, Activity()) == verdict(CheckConstraint(condition=rule.condition, name="rule"), Activity())


def test_migrations_know_it_as_djangos():
    known = CheckConstraint(condition=CONDITIONS[0], name="rule")

    assert always(CONDITIONS[0], "rule").deconstruct() == known.deconstruct()
    assert always(CONDITIONS[0], "rule") == known
