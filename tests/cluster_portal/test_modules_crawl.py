"""Every role walks the whole portal with every module off: nothing fails, and no page leads into a module."""

import pytest

from core import modules
from council.services.modules import switch_modules
from tests.support.addresses import address
from tests.support.crawling import Drawing, Visitor
from tests.test_access import ROLES, addresses, media, read_table, world  # noqa: F401  (the crawl's fixtures)

pytestmark = pytest.mark.release
# Records that cite a published page of a module as their evidence, and the list of what somebody already follows.
CITING = (
    *("reports:plan_detail", "reports:year_detail", "council:decision_detail", "opendata:table_detail", "editions:*"),
    "notices:follow_mine",
)
READERS = {}  # by URL name: the roles that have read the page


def closes(name):
    owners = modules.owners("urls", name)
    return any(not modules.matches(name, module.published + module.always_open) for module in owners)


def stray_links(name, answer):
    """No page links to a closed one. Only archived pages and records that cite them link to an archived one."""
    may_cite = modules.owners("urls", name) or modules.matches(name, CITING)
    linked = {target for _path, target in answer.links if modules.owners("urls", target) and target != name}
    return sorted(target for target in linked if closes(target) or not may_cite)


def is_worth_reading(name, role):
    """Menus and start pages differ by role; any other page is read by the first role that may, and by staff."""
    readers = READERS.setdefault(name, [])
    return name in {"admin:index", "accounts:home", "members:desk_firm"} or not readers or role == "facilitator"


@pytest.mark.long
@pytest.mark.parametrize("role", ROLES)
def test_no_role_meets_a_module_that_is_off(client, db, shared_cast, world, role, monkeypatch):  # noqa: F811
    switch_modules(choices=dict.fromkeys(modules.registered(), False))
    visitor, table, wrong = Visitor(client, shared_cast[role], monkeypatch), read_table(), []
    Drawing(monkeypatch)
    for name, parameters in addresses().items():
        usual = table[name][0][ROLES.index(role)] if name in table else None
        if usual not in {"o", None} or name.startswith("api-v1:") or not is_worth_reading(name, role):
            continue
        path = address(name, parameters, world)
        answer = visitor.ask("get", path)
        READERS[name] += [role] if answer.letter == "o" else []
        is_closed = 'id="module-off"' in answer.text
        if answer.fault or (usual and answer.letter != usual) or is_closed != closes(name):
            wrong.append(f"{name}: answers {answer.letter}, closed: {is_closed} {answer.fault}")
        if closes(name) and visitor.ask("post", path).letter != "c":
            wrong.append(f"{name} takes a POST")
        wrong += [f"{name} links to {target}" for target in stray_links(name, answer)]
    assert any(READERS.values())
    assert not wrong, "\n".join(wrong)
