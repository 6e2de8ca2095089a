"""What the portal uses of allauth beyond its documented parts stands as it does in the pinned series."""

import inspect
from importlib.metadata import version

import pytest

from accounts.domain.allauth_internals import PasswordResetVerificationProcess, ratelimit
from tests.test_architecture import ROOT, code_of, rooms_files
from tests.test_house import read

USED = {
    ratelimit.consume: ["request", "app", "action", "config", "key", "user", "dry_run", "limit_get", "raise_exception"],
    ratelimit.clear: ["request", "app", "action", "config", "per", "key", "user"],
    ratelimit.get_rates: ["app", "action", "config"],
    ratelimit.get_cache_key: ["request", "app", "action", "rate", "key", "user"],
    ratelimit.get_ip: ["request"],
    PasswordResetVerificationProcess.peek: ["source"],
    PasswordResetVerificationProcess.initial_state: ["user", "email", "phone"],
}


@pytest.mark.parametrize("function", USED, ids=lambda function: function.__qualname__)
def test_it_takes_the_same_arguments(function):
    assert list(inspect.signature(function).parameters) == USED[function]


@pytest.mark.parametrize("name", ["requirements.in", "requirements.txt"])
def test_users_get_the_tested_version(name):
    assert f"django-allauth[mfa]=={version('django-allauth')}" in read(name).split()


def test_one_module_imports_them():
    found = {
        str(path.relative_to(ROOT))
        for path in rooms_files()
        for _number, (module, *names) in code_of(path).imports
        if module.startswith("allauth") and "internal" in [*module.split("."), *names]
    }

    assert found == {"accounts/domain/allauth_internals.py"}
