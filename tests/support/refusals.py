"""Reading the ValidationError of a service."""

import pytest
from django.core.exceptions import ValidationError


def code_of(refusal):
    return refusal.value.error_list[0].code


def refusal_messages(function, *args, **kwargs):
    with pytest.raises(ValidationError) as caught:
        function(*args, **kwargs)
    return caught.value.messages


def refusal_by_field(function, *args, **kwargs):
    with pytest.raises(ValidationError) as caught:
        function(*args, **kwargs)
    return caught.value.message_dict
