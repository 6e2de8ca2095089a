"""What a plan remedies: the findings that are tied to it."""

from django.urls import reverse

from market.models import Finding
from reports.domain.wording.words import sentence


def finding_rows(rows, words):
    """One dict per finding, by number. ``proof``: where on this page the report stands that closed it."""
    return [
        {
            "finding": finding,
            "number": words.figure(finding.number),
            "url": finding_url(finding),
            "name": words.name(finding.title, finding.title_en),
            "kind": sentence(str(finding.get_kind_display())),
            "section": words.name(finding.section.name, finding.section.name_en) if finding.section else "",
            "found": words.day(finding.identified_on),
            "closed": words.day(finding.closed_on) if finding.closed_on else "",
            "note": words.persian(finding.note),
            "proof": finding.report_anchor if is_closed_here(finding, rows.plan) else "",
        }
        for finding in rows.findings
    ]


def is_closed_here(finding, plan):
    """Whether it was closed on a report of this plan."""
    if finding.state != Finding.State.CLOSED:
        return False
    about = finding.closing_entry.activity if finding.closing_entry else finding.closing_reading.indicator
    return about.plan_id == plan.pk


def finding_url(finding):
    return reverse("market:finding_detail", args=[finding.number])
