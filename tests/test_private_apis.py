"""Every private name of a library that production code uses still exists, and is listed in the decision record."""

import ast
import inspect

import pytest
from allauth.account import forms as allauth_forms
from allauth.account.internal import decorators
from django.contrib.sessions.backends.db import SessionStore
from django.contrib.sitemaps import Sitemap
from django.core.cache.backends.db import DatabaseCache
from django.db.models import Field
from django.forms import ModelForm

from tests.test_architecture import rooms_files
from tests.test_house import read

PRIVATE = {
    "_base_delete_many": DatabaseCache,
    "_clean_phone": allauth_forms.BaseSignupForm,
    "_get_default": Field,
    "_get_session_from_db": SessionStore,
    "_get_validation_exclusions": ModelForm,
    "_items": Sitemap,
    "_post_clean": ModelForm,
}
DOCUMENTED = {
    "_meta",
    "_state",
    "_base_manager",
    "_default_manager",
    "_open",
    "_save",
    "_replace",
    "_asdict",
    "_fields",
}


@pytest.mark.parametrize(("name", "owner"), PRIVATE.items())
def test_the_library_still_has_it(name, owner):
    assert hasattr(owner, name)
    assert name in read("docs/development/decisions/0037-private-apis.md")


def test_allauth_still_puts_the_login_stage_on_the_request():
    assert "request._login_stage = " in inspect.getsource(decorators)


def test_one_module_compiles_queries():
    callers = [path.name for path in rooms_files() if b"sql_with_params" in path.read_bytes()]

    assert callers == ["subqueries.py"]


def test_no_other_private_attribute_is_used():
    used = {
        node.attr
        for path in rooms_files()
        if "migrations" not in path.parts
        for node in ast.walk(ast.parse(path.read_bytes()))
        if isinstance(node, ast.Attribute) and node.attr.startswith("_") and not node.attr.endswith("__")
        if ast.unparse(node.value) not in ("self", "cls")
    }

    assert used - DOCUMENTED - PRIVATE.keys() == {"_login_stage"}
