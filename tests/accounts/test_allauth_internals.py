"""What the portal uses of allauth beyond its documented parts stands as it does in the pinned series."""

import inspect

import pytest

from accounts.allauth_internals import PasswordResetVerificationProcess, ratelimit
from tests.test_architecture import ROOT, code_of, rooms_files
from tests.test_house import read

USED = {
    ratelimit.consume: ["request", "app", "action", "config", "key", "user", "dry_run", "limit_get", "raise_exception"],
    ratelimit.clear: ["request", "app", "action", "config", "key", "user"],
    ratelimit.get_rates: ["app", "action", "config"],
    ratelimit.get_cache_key: ["request", "app", "action", "rate", "key", "user"],
    ratelimit.get_ip: ["request"],
    PasswordResetVerificationProcess.resume: ["request"],
}


@pytest.mark.parametrize("function", USED, ids=lambda function: function.__qualname__)
def test_it_takes_the_same_arguments(function):
    assert list(inspect.signature(function).parameters) == USED[function]


def test_the_series_is_pinned_so_that_a_change_is_a_decision():
    assert "django-allauth[mfa]~=65.23.1" in read("requirements.in").split()


def test_one_module_imports_them():
    found = {
        str(path.relative_to(ROOT))
        for path in rooms_files()
        for _number, (module, *names) in code_of(path).imports
        if module.startswith("allauth") and "internal" in [*module.split("."), *names]
    }

    assert found == {"accounts/allauth_internals.py"}
