"""Snapshots of what a proposal acts on: stored, shown and compared."""

import datetime as dt
import json
from decimal import Decimal

from django.utils import translation
from django.utils.translation import gettext_lazy as _

from council.registries import subjects


def pledge(amount=400_000_000, title=("کمک", "Grant"), share="12.50", parts=()):
    facts = [
        subjects.money("amount", ("مبلغ", "Amount"), amount),
        subjects.percent("share", ("سهم", "Share"), Decimal(share)),
        subjects.day("due", ("موعد", "Due"), dt.date(2024, 3, 20)),
        subjects.text("note", ("شرح", "Note"), ""),
        subjects.choice("state", ("وضعیت", "State"), "proposed", _("proposed")),
    ]
    return json.loads(json.dumps([subjects.Item("1", ("پذیرش", "Accept"), title, facts, parts).stored()]))


def test_a_stored_snapshot_is_shown_in_either_language():
    stored = pledge()
    with translation.override("en"):
        assert str(subjects.display(stored)[0]) == (
            "Accept: Grant (Amount: 400,000,000 rials; Share: 12.5%; Due: 20 March 2024; State: proposed)"
        )
    with translation.override("fa"):
        assert [fact.value for fact in subjects.display(stored)[0].facts[:3]] == [
            "۴۰۰٬۰۰۰٬۰۰۰ ریال",
            "۱۲٫۵ درصد",
            "۱ فروردین ۱۴۰۳",
        ]


def test_language_and_trailing_zeros_are_no_change():
    with translation.override("en"):
        first = pledge(share="12.5")
    assert subjects.changes(first, pledge()) == []
    assert subjects.fingerprint(first) == subjects.fingerprint(pledge())


def test_every_difference_is_named_and_changes_the_fingerprint():
    part = subjects.Item("a", ("قسط", "Instalment"), ("یکم", "First"))
    cases = {
        "Accept: Grant: Amount changed from “400,000,000 rials” to “5 rials”": pledge(amount=5),
        "Accept: Grant: Amount changed from “400,000,000 rials” to “—”": pledge(amount=None),
        "Accept: Grant: title changed from “کمک” to “وام”": pledge(title=("وام", "Grant")),
        "Added: Accept: Grant / Instalment: First": pledge(parts=[part]),
        "Removed: Accept: Grant": [],
    }
    with translation.override("en"):
        for sentence, changed in cases.items():
            assert [str(change) for change in subjects.changes(pledge(), changed)] == [sentence]
            assert subjects.fingerprint(changed) != subjects.fingerprint(pledge())
