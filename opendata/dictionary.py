"""The dictionary in words: each table with its fields, what may be asked of it, and where it is. No query here."""

import json
from dataclasses import dataclass

from django.urls import reverse
from django.utils.translation import gettext, gettext_noop
from django.utils.translation import gettext_noop as _

from opendata.api import ROOT
from opendata.fields import Kind
from opendata.licence import LICENCE, LICENCE_URL
from opendata.table import MOST
from opendata.tables import TABLES
from persian.digits import localised


@dataclass(frozen=True)
class Rule:
    """``address``: the name of the page where the rule is shown with its figures."""

    words: str
    address: str = ""


RULES = {
    "baseline": Rule(
        gettext_noop(
            "From the current approved version, which is the latest one approved by the council. Drafts of later "
            "changes are not public."
        ),
        "reports:progress_index",
    ),
    "decided": Rule(
        gettext_noop("A plan becomes public once the steering council adopts a decision approving it."),
        "council:decision_list",
    ),
    "two_values": Rule(
        gettext_noop(
            "Progress has two separate values: what is reported, and what someone other than the reporter verifies. "
            "Returned reports are not counted."
        ),
        "reports:progress_index",
    ),
    "confidential": Rule(
        gettext_noop("Null while the decision is confidential. Its number and date are public immediately."),
        "council:decision_list",
    ),
    "consent": Rule(
        gettext_noop("Only what the firm has agreed to publish; otherwise empty. Contact details are never published."),
        "members:firm_list",
    ),
    "suppressed": Rule(
        gettext_noop(
            "Null if the row is hidden because it is based on fewer than three firms or would reveal such a row. "
            "Nothing is shown if there are fewer than five firms in total."
        ),
        "reports:progress_index",
    ),
    "batches": Rule(
        gettext_noop(
            "Each finished year is published once. Figures for all years add only the rows shown in each period, so "
            "comparing two publications cannot reveal individual cases."
        ),
        "market:case_figures",
    ),
    "proof": Rule(
        gettext_noop("A finding can be closed only with a report that has evidence and has been verified."),
        "market:board",
    ),
    "frozen": Rule(
        gettext_noop("A final annual report never changes. A correction is issued as a new version."),
        "editions:check",
    ),
    "quorum": Rule(
        gettext_noop("The voting rule in force on that date, stored permanently with the decision."),
        "council:composition",
    ),
}


KINDS = {
    Kind.TEXT: _("text"),
    Kind.CODE: _("key"),
    Kind.WHOLE: _("whole number"),
    Kind.RIALS: _("whole number, in rials"),
    Kind.SHARE: _("decimal string, as a percentage"),
    Kind.DECIMAL: _("decimal string with two places"),
    Kind.DAY: _("date, ISO 8601"),
    Kind.JALALI: _("Jalali date"),
    Kind.TIME: _("time, 24-hour clock"),
    Kind.FLAG: _("true or false"),
    Kind.CODES: _("list of keys"),
    Kind.LINK: _("address"),
}


def index_context():
    return {
        "room": "opendata",
        "sample": False,
        "licence": LICENCE,
        "licence_url": LICENCE_URL,
        "root": ROOT,
        "most": localised(MOST),
        "tables": [
            {
                "name": table.name,
                "title": gettext(table.title),
                "about": gettext(table.about),
                "url": reverse("opendata:table_detail", args=[table.name]),
                "files": files_of(table),
            }
            for table in TABLES.values()
        ],
    }


def files_of(table):
    return {ending: f"/open-data/{table.name}.{ending}" for ending in ("csv", "json")}


def table_context(table):
    return {
        "room": "opendata",
        "sample": False,
        "table": table,
        "title": gettext(table.title),
        "about": gettext(table.about),
        "page_url": reverse(table.page) if table.page else "",
        "licence": LICENCE,
        "licence_url": LICENCE_URL,
        "fields": [field_row(field) for field in table.fields],
        "rules": [rule_row(name) for name in dict.fromkeys(field.rule for field in table.fields if field.rule)],
        "filters": [filter_row(one) for one in table.filters],
        "files": files_of(table),
        "list_url": f"{ROOT}{table.name}",
        "row_url": row_address(table, "{}"),
        "example_url": row_address(table, "example"),
        "example": example(table),
    }


def choices_of(field):
    if field.choice_list:
        return field.choice_list.offered()
    return [pair for pair in zip(field.choices, field.words, strict=True) if pair[0]]


def field_row(field):
    return {
        "name": field.name,
        "means": gettext(field.means),
        "kind": gettext(KINDS[field.kind]),
        "optional": field.optional,
        "choices": choices_of(field),
        "rule": field.rule,
    }


def rule_row(name):
    rule = RULES[name]
    return {"name": name, "words": gettext(rule.words), "url": reverse(rule.address) if rule.address else ""}


def filter_row(one):
    return {"name": one.name, "means": gettext(one.means), "example": one.example}


def row_address(table, what):
    """The address of one row with the names of its parts, or with their examples; none where rows have no own."""
    if not table.key:
        return ""
    parts = [str(part.example) if what == "example" else f"{{{part.name}}}" for part in table.key]
    return f"{ROOT}{table.name}/" + "/".join(parts)


def example(table):
    """One row made of the examples of its fields, as the API writes it."""
    row = {field.name: field.example for field in table.fields}
    return json.dumps(row, ensure_ascii=False, indent=2)
