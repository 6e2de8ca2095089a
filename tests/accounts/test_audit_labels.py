"""The audit log shows changes to accounts in the reader's language."""

import re

import pytest
from django.utils import translation

from accounts.domain import roles
from accounts.services import ROLE_TAKEN
from accounts.services.editing import FLAGS
from filing.audit.labels import state_in_words
from filing.services import record_change


def test_every_role_and_account_state_has_a_persian_label() -> None:
    flags = [state for pair in FLAGS.values() for state in pair]
    states = [*roles.ROLES, *flags, ROLE_TAKEN, "second factor", "no second factor", "person", "number"]

    with translation.override("fa"):
        labels = [str(state_in_words("accounts.user", state)) for state in states]

    assert [label for label in labels if re.search("[a-z]", label)] == []


@pytest.mark.django_db
def test_the_log_names_a_role_as_the_user_form_does(client, administrator, facilitator) -> None:
    record_change(facilitator, by=administrator, old="", new=roles.TREASURER)
    client.force_login(administrator)

    assert "خزانه‌دار" in client.get("/admin/filing/statechange/").content.decode()
