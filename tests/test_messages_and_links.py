"""No app signs personal links or picks a firm's recipients by itself, and every message has a registered kind."""

import ast
from collections import Counter
from functools import cache
from importlib import import_module

import pytest
from django.apps import apps

from accounts.domain.links import PersonalLink, PlainLink
from post import kinds
from tests.test_architecture import ROOT, rooms_files

MAY_SIGN = {
    "accounts/domain/link_tokens.py": "the one place for links",
    "accounts/views/sign_in/known_browsers.py": "a cookie",
    "accounts/views/kept/forms.py": "a hidden form field",
    "actionplans/admin/editing/editor.py": "a hidden form field",
    "spreadsheets/importing/wizard.py": "a hidden form field",
}
# Links that check no holder: unsubscribing, the page on which a code is typed, and a hidden form field.
PLAIN_LINKS = {"market.need-letters", "notices.stop", "notices.follow-stop", "trainings.stop"}
PLAIN_LINKS |= {"notices.follow-code", "actionplans.desks.kept"}
# Staff read recipient and text of these. Adding one is a decision about privacy.
READABLE_KINDS = {"portal.alert", "council.cancellation", "plans.visit_due"}
WRITERS = {"letter", "message", "send_later", "send_letter"}
PEOPLE_OF_A_FIRM = {"representatives", "representations", "Representative", "contact_email", "contact_mobile"}


@cache
def nodes(tree):
    return list(ast.walk(tree))


@cache
def imported(tree):
    """``django.core.signing`` for ``from django.core import signing``, by the name it has in the file."""
    found = {}
    for node in nodes(tree):
        if isinstance(node, ast.Import | ast.ImportFrom):
            prefix = f"{node.module}." if isinstance(node, ast.ImportFrom) else ""
            found |= {alias.asname or alias.name: prefix + alias.name for alias in node.names}
    return found


def signing_in(tree):
    return [name for name in imported(tree).values() if name.startswith("django.core.signing")]


@cache
def calls(tree):
    """(full name of what is called, call)."""
    found = [(ast.unparse(node.func).partition("."), node) for node in nodes(tree) if isinstance(node, ast.Call)]
    return [(imported(tree).get(first, first) + dot + rest, call) for (first, dot, rest), call in found]


def writing_calls(tree):
    writers = {f"post.services.{name}" for name in WRITERS}
    return [call for name, call in calls(tree) if name in writers]


def calls_without_kind(tree):
    return [call.lineno for call in writing_calls(tree) if "kind" not in {keyword.arg for keyword in call.keywords}]


def own_recipients(tree):
    """Lines of a file that writes messages which look up a firm's people or its contact."""
    if not any(writing_calls(tree)):
        return []
    hints = {id(part) for node in nodes(tree) if (hint := getattr(node, "annotation", None)) for part in ast.walk(hint)}
    return sorted(
        {
            node.lineno
            for node in nodes(tree)
            for name in (getattr(node, part, None) for part in ("attr", "id", "arg"))
            if name and id(node) not in hints and PEOPLE_OF_A_FIRM & set(name.split("__"))
        }
    )


def code_as_free_text(tree):
    """Without ``code=`` an SMS does not use the provider's template, and misses people who block advertising."""
    keywords = {node.arg for node in nodes(tree) if isinstance(node, ast.keyword)}
    return "accounts.services.contact_codes.written_code" in imported(tree).values() and "code" not in keywords


@pytest.fixture(scope="module")
def trees():
    yield {path.relative_to(ROOT).as_posix(): ast.parse(path.read_text(encoding="utf-8")) for path in rooms_files()}
    for cached in (nodes, imported, calls):
        cached.cache_clear()


def broken(trees, rule):
    return {path: found for path, tree in trees.items() if (found := rule(tree))}


def test_only_one_module_signs_links(trees):
    assert sorted(broken(trees, signing_in)) == sorted(MAY_SIGN)


def test_only_the_accounts_app_knows_the_format_of_tokens(trees):
    """An app that wrote tokens itself would escape the lists of links below."""
    found = broken(trees, lambda tree: [name for name in imported(tree).values() if "link_tokens" in name])

    assert {path.partition("/")[0] for path in found} == {"accounts"}


def test_every_message_is_written_with_a_kind(trees):
    assert broken(trees, calls_without_kind) == {}


def test_no_app_picks_the_recipients_at_a_firm_by_itself(trees):
    assert broken(trees, own_recipients) == {}


def test_every_one_time_code_is_sent_by_the_approved_template(trees):
    assert broken(trees, code_as_free_text) == {}


def declarations(trees, name):
    """(file, call) wherever the product calls this class or function."""
    return [(path, call) for path, tree in trees.items() for called, call in calls(tree) if called == name]


def declared(trees, cls):
    """The instances that the product's modules hold."""
    paths = {path for path, _call in declarations(trees, f"accounts.domain.links.{cls.__name__}")}
    modules = [import_module(path.removesuffix(".py").replace("/", ".")) for path in paths]
    return {value for module in modules for value in vars(module).values() if isinstance(value, cls)}


def test_kinds_are_registered_where_the_worker_finds_them(trees):
    """Otherwise the worker would send such a message without its check."""
    places = {path for path, _call in declarations(trees, "post.kinds.register")}

    assert places
    files = ("message_kinds.py", "notifications/message_kinds.py")
    assert places <= {f"{config.name}/{file}" for config in apps.get_app_configs() for file in files}
    assert list(declarations(trees, "post.kinds.Kind")) == []


def test_only_the_listed_kinds_are_readable_by_staff():
    assert set(kinds.readable_names()) == READABLE_KINDS


def test_a_personal_link_has_a_purpose_of_its_own(trees):
    purposes = Counter(link.purpose for link in declared(trees, PersonalLink))

    assert set(purposes.values()) == {1}


def test_only_the_listed_links_check_no_holder(trees):
    assert {link.salt for link in declared(trees, PlainLink)} == PLAIN_LINKS


SENDS = "from post.services import letter\nletter(to, kind=KIND)\n"


@pytest.mark.parametrize(
    ("rule", "code", "is_found"),
    [
        (signing_in, "from django.core import signing", True),
        (signing_in, "from django.core.signing import Signer as S", True),
        (signing_in, "from accounts.domain.links import PersonalLink", False),
        (calls_without_kind, "from post.services import letter as write\nwrite(to, **more)", True),
        (calls_without_kind, "from post import services\nservices.send_later(key=1)", True),
        (calls_without_kind, SENDS, False),
        (code_as_free_text, "from accounts.services.contact_codes import written_code\nletter(to)", True),
        (code_as_free_text, "from accounts.services.contact_codes import written_code\nletter(to, code=code)", False),
        (own_recipients, SENDS + "firm.representatives.first()", True),
        (own_recipients, SENDS + "User.objects.filter(representations__firm=firm)", True),
        (own_recipients, SENDS + "firm.contact_email", True),
        (own_recipients, SENDS + "def tell(who: Representative): recipients_of(firm, topic)", False),
    ],
)
def test_code_that_breaks_a_rule_is_found(rule, code, is_found):
    assert bool(rule(ast.parse(code))) == is_found
