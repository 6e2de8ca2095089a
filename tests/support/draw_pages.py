"""Run by ``python -m tests.drawn_pages draw``: as a test it has the cast, the world of rows and its own database."""

import datetime as dt
import logging
import os
import random

import time_machine

from tests.drawn_pages import Page
from tests.support import build
from tests.support.addresses import address, named_addresses
from tests.support.crawling import Visitor
from tests.support.world import make_world
from tests.test_access import ROLES, read_table

NOW = dt.datetime(2026, 6, 15, 8, tzinfo=dt.UTC)


class Sender(Visitor):
    """A visitor who may send something along, and whose luck is always the same."""

    sent = None

    def ask(self, method, path):
        random.seed(path.partition("?")[0])
        return super().ask(method, path, self.sent)

    def send(self, path, sent):
        self.sent = sent
        answer = self.ask("post", path)
        self.sent = None
        return answer


def write_page(file, answer):
    parts = sorted(Page(answer.text).parts()) if answer.text.strip() else []
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text("\n".join([f"answer  {answer.letter}", *parts, ""]), encoding="utf-8")


def draw_role(folder, visitor, pages):
    """Write what a person meets at each of ``pages`` (name, path)."""
    known = set()
    for name, path in pages:
        file = name.replace(":", "-")
        page = visitor.ask("get", path)
        write_page(folder / f"{file}.txt", page)
        write_page(folder / f"{file}.empty.txt", visitor.ask("post", path))
        forms = Page(page.text).empty_forms(path) if page.text.strip() else []
        for number, (there, sent, names) in enumerate(forms, start=1):
            if (there, names) not in known:
                known.add((there, names))
                write_page(folder / f"{file}.form{number}.txt", visitor.send(there, sent))


def role_pages(given):
    """For each role the names that it opens: every one it may, or those that nobody before it could."""
    table = {name: gets for name, (gets, _posts) in read_table().items() if any(word in name for word in given.only)}
    ranked = ["anonymous", *reversed(ROLES[1:])]
    pages = {role: [name for name, gets in table.items() if gets[ROLES.index(role)] == "o"] for role in ranked}
    if not given.every_role:
        known = set()
        for role in ranked:
            pages[role] = [name for name in pages[role] if name not in known]
            known.update(pages[role])
    return pages


def test_draw_the_pages(client, cast, wanted, monkeypatch):
    monkeypatch.setattr(os, "urandom", random.randbytes)
    monkeypatch.setattr(random, "_urandom", random.randbytes)
    monkeypatch.setattr("django.test.client.store_rendered_templates", lambda *_given, **_named: None)
    monkeypatch.setattr(logging.getLogger("django.request"), "disabled", True)
    random.seed(1)
    with time_machine.travel(NOW, tick=False):
        world, parameters = make_world(cast), named_addresses()
        build.year(1402)
        for role, names in role_pages(wanted).items():
            paths = [(name, address(name, parameters[name], world)) for name in names]
            draw_role(wanted.folder / role, Sender(type(client)(), cast[role], monkeypatch), paths)
