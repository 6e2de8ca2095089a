"""What a passkey form cannot read is refused."""

import pytest
from django.conf import settings
from django.core.exceptions import ValidationError
from django.utils.module_loading import import_string

UNREADABLE = {"long number": "1" * 5000, "deep nesting": "[" * 100_000}


@pytest.mark.django_db
@pytest.mark.parametrize("name", UNREADABLE)
def test_sign_in_refuses_unreadable_answer(client, name):
    response = client.post("/accounts/2fa/webauthn/login/", {"credential": UNREADABLE[name]})

    assert response.status_code == 302
    assert response.headers["Location"] == "/accounts/login/"


@pytest.mark.parametrize("step", ["add", "login", "authenticate", "reauthenticate"])
def test_every_passkey_form_refuses_it(step):
    field = import_string(settings.MFA_FORMS[f"{step}_webauthn"]).base_fields["credential"]

    with pytest.raises(ValidationError):
        field.clean(UNREADABLE["deep nesting"])
