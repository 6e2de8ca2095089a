"""What each of the nine roles meets at every named address, read and written to: one crawl a role.

It is held against ``access_table.txt``. The same answers say whether links lead everywhere (``walking_rules.py``),
whether a page gives away what is confidential, and whether it holds what its security policy refuses
(``page_faults.py``), and whether a link or button of the admin leads to a refusal (``dead_ends.py``).

An address without a row fails; so does a row without an address. After a wished change the table is written anew by
``python -m pytest tests/test_access.py --write-access``, and the difference is read before it is committed.
"""

import re
from functools import partial
from pathlib import Path

import pytest
from django.apps import apps
from django.contrib.auth.models import AnonymousUser
from django.utils import translation

from tests.council.build_minutes import rich_meeting, secret_plan
from tests.support import build
from tests.support.addresses import address, named_addresses
from tests.support.crawling import MEANS, Crawl, Drawing, Visitor, letter_of
from tests.support.first_rows import count_from_the_first
from tests.support.page_faults import faults_of, write_markup
from tests.support.walking_rules import WALKERS, unreached
from tests.support.world import make_world

TABLE = Path(__file__).with_name("access_table.txt")
ROLES = [
    "anonymous",
    "pending_firm",
    "firm_a",
    "firm_b",
    "council_member",
    "supervisor",
    "facilitator",
    "staff",
    "administrator",
]
# The words of a confidential decision are kept from them; in these languages each also searches for it everywhere.
OUTSIDERS = {"anonymous": ["fa", "en"], "pending_firm": ["en"], "firm_a": ["fa"]}
HEAD = """\
# Who reaches what. One row per named address; one letter per role, for GET and for an empty POST.
# o: answered, >: sent elsewhere, s: sent to sign in, x: forbidden, n: not found, m: method not allowed, b: bad request,
# r: the form came back with its refusal, c: its subject is closed
# roles, in this order: anonymous, pending firm, firm A, firm B, council member, supervisor, facilitator, staff,
# administrator
"""
# Admin has addresses without a name: its last resort, which knows no page, and each model's old address of a row,
# which only leads to the new one.
UNNAMED = re.compile(r"unnamed admin/(\(\?P<url>\.\*\)\$|\w+/\w+/<path:object_id>/)")


def addresses():
    return {name: parameters for name, parameters in named_addresses().items() if not name.startswith("unnamed")}


def read_table():
    lines = [line for line in TABLE.read_text(encoding="utf-8").splitlines() if not line.startswith("#")]
    return {name: (gets, posts) for name, gets, posts in map(str.split, lines)}


@pytest.fixture(scope="module", autouse=True)
def media(shared_media):
    """One folder for all roles, because they share the world."""
    return shared_media


@pytest.fixture(scope="module")
def world(media, shared_cast):
    """One row of everything that an address can speak of, and a second year."""
    count_from_the_first()
    made = make_world(shared_cast)
    build.year(1402)
    return made


def write_confidential():
    """A confidential decision; gives its address, its meeting's and its host's, in place of the world's own."""
    meeting = rich_meeting(number=7, call=2)
    secret_plan("1403/07-02")
    meetings = ["council:meeting_detail slug", "council:minutes_file slug", "council:meeting_calendar slug"]
    decisions = dict.fromkeys(["council:decision_detail slug", "api-v1:decisions-row slug"], "1403-07-02")
    return dict.fromkeys([*meetings, "api-v1:meetings-row key"], meeting.key) | decisions | {"key": "host"}


@pytest.mark.long
@pytest.mark.parametrize("role", ROLES)
def test_each_role_meets_what_it_should_and_nothing_else(client, db, shared_cast, world, role, request, monkeypatch):
    confidential = write_confidential() if role in OUTSIDERS else {}
    write_markup()
    visitor = Visitor(client, shared_cast[role], monkeypatch)
    crawl = Crawl(role, visitor, Drawing(monkeypatch), partial(faults_of, is_outsider=role in OUTSIDERS))
    for name, parameters in addresses().items():
        crawl.open(name, address(name, parameters, world))
    if request.config.getoption("--write-access"):
        write(role, crawl.letters)

    wrong = differences(role, crawl.letters)
    if role in WALKERS:
        crawl.follow(WALKERS[role])
        may = {name for name, (gets, _posts) in read_table().items() if gets[ROLES.index(role)] == "o"}
        wrong += [f"{role}: no link leads to {name}" for name in unreached(may, crawl.reached())]
    if role in OUTSIDERS:
        read_what_is_public(crawl, world | confidential, OUTSIDERS[role])
    if role == "anonymous":
        crawl.follow_queries()
    if wrong := [*wrong, *crawl.wrong, *crawl.dead_ends.found()]:
        pytest.fail("\n".join(wrong), pytrace=False)


def differences(role, letters):
    """A sentence for each address that answers otherwise than the table says."""
    place, table, wrong = ROLES.index(role), read_table(), []
    for name in sorted(letters.keys() | table.keys()):
        if name not in letters or name not in table:
            wrong.append(f"{name} stands only {'among the addresses' if name in letters else 'in the table'}")
            continue
        for method, met, columns in zip(("GET", "POST"), letters[name], table[name], strict=True):
            if met != columns[place]:
                said = MEANS.get(columns[place], columns[place])
                wrong.append(f"{role}, {method} {name}: {MEANS.get(met, met)}; the table says: {said}")
    return wrong


def read_what_is_public(crawl, world, languages):
    """Every address outside the desk, as it is and with something searched for."""
    for name, parameters in addresses().items():
        if not name.startswith("admin:"):
            for language in languages:
                with translation.override(language):
                    path = address(name, parameters, world)
                crawl.read_in(language, name, path)
    closed = address("council:decision_detail", ["slug"], world)
    is_open = any(path.endswith(closed) and answer.letter == "o" for path, answer in crawl.asked.items())
    assert is_open  # only its words are kept back


def write(role, met):
    """Put one role's column into the table."""
    place, rows = ROLES.index(role), read_table() if TABLE.exists() else {}
    for name in met.keys() | rows.keys():
        columns, letters = rows.get(name, ("." * len(ROLES),) * 2), met.get(name, "..")
        rows[name] = tuple(
            column[:place] + letter + column[place + 1 :] for column, letter in zip(columns, letters, strict=True)
        )
    width = max(map(len, rows))
    lines = [f"{name:<{width}}  {gets}  {posts}\n" for name, (gets, posts) in sorted(rows.items()) if name in met]
    TABLE.write_text(HEAD + "".join(lines), encoding="utf-8")


def test_each_role_is_given_the_rows_that_it_may_see(db, shared_cast, world, pytestconfig):
    """Pages narrow most lists further, so they would not show a filter that is gone."""
    lines = TABLE.with_name("rows_seen.txt").read_text(encoding="utf-8").splitlines()
    table = {name: list(map(int, counts)) for name, *counts in map(str.split, lines) if name != "#"}
    people = [shared_cast[role] or AnonymousUser() for role in ROLES]
    seen = {
        model._meta.label: [rows.count(), *(rows.visible_to(person).count() for person in people)]
        for model in apps.get_models()
        if hasattr(rows := model._default_manager.all(), "visible_to")
    }

    differing = {name: counts for name, counts in seen.items() if len(set(counts)) > 1}
    if pytestconfig.getoption("--write-access"):
        written = [f"{name:<28} {n:>2}  " + "".join(f"{one:>3}" for one in of) for name, (n, *of) in differing.items()]
        head = [line for line in lines if line.startswith("#")]
        TABLE.with_name("rows_seen.txt").write_text("\n".join([*head, *sorted(written), ""]), encoding="utf-8")
        return

    assert differing == table


def test_only_the_admin_has_addresses_without_a_name():
    nameless = [name for name in named_addresses() if name.startswith("unnamed")]

    assert nameless
    assert [name for name in nameless if not UNNAMED.fullmatch(name)] == []


@pytest.mark.parametrize("path", ["/admin/nothing/", "/admin/council/meeting/1/"])
def test_a_nameless_address_of_the_desk_sends_a_stranger_to_sign_in(client, db, path):
    assert letter_of(client.get(path)) == "s"


def test_nobody_without_an_account_opens_the_desk():
    """The promise in one line: of everything below the desk a stranger is shown nothing, and may only leave it."""
    desk = {name: gets[0] + posts[0] for name, (gets, posts) in read_table().items() if name.startswith("admin:")}
    assert desk.pop("admin:logout") == ">>"

    assert desk
    assert {name: letters for name, letters in desk.items() if set(letters) - set("sxm")} == {}


def test_no_address_answers_with_a_fault():
    assert read_table()
    assert [name for name, (gets, posts) in read_table().items() if "[" in gets + posts] == []
