"""The language of messages to a council member who has no account."""

import pytest
from django.utils import translation

from council.domain.calling.guests import guests_of
from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(("is_sample", "language"), [(True, "en"), (False, "fa")])
def test_only_sample_seats_follow_the_sender(is_sample, language):
    build.seat(email="chair@sample.example", is_sample=is_sample)
    (guest,) = guests_of(build.meeting())

    with translation.override("en"):
        assert guest.language == language
