"""Inside ``trusted_data()``, and only there, ``validate()`` skips the checks that the database repeats."""

import pytest
from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction

from core.db.validation import trusted_data, validate
from council.models import Section

pytestmark = pytest.mark.django_db


def test_a_trusted_duplicate_is_left_to_the_database(django_assert_num_queries):
    Section.objects.create(order=1, name="Software")
    duplicate = Section(order=1, name="Hardware")

    with trusted_data(), django_assert_num_queries(0):
        validate(duplicate)

    with pytest.raises(IntegrityError), transaction.atomic():
        duplicate.save()
    with pytest.raises(ValidationError, match="order"):
        validate(duplicate)


def test_trusted_fields_are_still_checked():
    with pytest.raises(ValidationError, match="name"), trusted_data():
        validate(Section(order=1, name=""))
