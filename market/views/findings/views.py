"""The list of findings and the page of each."""

from dataclasses import asdict, dataclass
from urllib.parse import urlencode

from django.core.paginator import Paginator
from django.http import Http404
from django.shortcuts import get_object_or_404, render
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from core.cache.caching import public_page
from core.public_filters import filter_context
from council.models import Section
from market.domain.findings import reading
from market.domain.findings.story import proof_of, story
from market.models import Finding
from persian.digits import to_latin

GENERAL = "general"


@dataclass(frozen=True)
class Asked:
    """One question; "" stands for any. ``section``: a section's order, or «general»: about the whole cluster."""

    kind: str = ""
    section: str = ""
    state: str = ""

    @property
    def chosen(self):
        return {name: value for name, value in asdict(self).items() if value}

    @property
    def query(self):
        return urlencode(self.chosen)

    def of_section(self, findings):
        if self.section == GENERAL:
            return findings.filter(section__isnull=True)
        return findings.filter(section__order=self.section) if self.section else findings

    def narrow(self, findings):
        found = self.of_section(findings)
        names = {name: getattr(self, name) for name in ("kind", "state") if getattr(self, name)}
        return found.filter(**names)


def asked_of(params, sections):
    """The question of an address. Raises Http404 for a kind, section or state that does not exist."""
    kind, state = params.get("kind", ""), params.get("state", "")
    section = to_latin(params.get("section", "")[:20])
    known = {GENERAL, *(str(row.order) for row in sections)}
    if (kind and kind not in Finding.Kind.values) or (state and state not in Finding.PUBLIC):
        raise Http404
    if section and section not in known:
        raise Http404
    return Asked(kind=kind, section=section, state=state)


def read_sections():
    """One query."""
    return list(Section.objects.order_by("order"))


def section_options(asked, sections):
    """(value, words, is chosen) of the list of sections."""
    values = [(str(row.order), str(row)) for row in sections]
    values.append((GENERAL, _("Whole cluster")))
    return [(value, words, value == asked.section) for value, words in values]


def menus(asked, sections):
    return [
        ("kind", _("Kind"), {value: capfirst(label) for value, label in Finding.Kind.choices}),
        ("section", _("Sector"), {value: words for value, words, _on in section_options(asked, sections) if sections}),
        ("state", _("Status"), {str(value): capfirst(Finding.State(value).label) for value in Finding.PUBLIC}),
    ]


PER_PAGE = 20


@require_safe
@public_page
def finding_list(request):
    """Every public finding that matches, twenty a page. Three queries and the frame's one."""
    sections = read_sections()
    asked = asked_of(request.GET, sections)
    findings = reading.with_register(asked.narrow(reading.public_findings(request.user)))
    page = Paginator(findings.order_by("number"), PER_PAGE).get_page(request.GET.get("page"))
    context = filter_context(menus(asked, sections), asked.chosen, page.paginator.count)
    return render(request, "market/finding_list.html", context | {"room": "market", "page": page})


@require_safe
@public_page
def finding_detail(request, number):
    """One finding from where it was found to what closed it."""
    rows = Finding.objects.visible_to(request.user).with_proof()
    rows = rows.select_related(
        "section",
        "agenda_item__meeting__year",
        "owner_seat__institution",
        "owner_institution",
        "closing_entry__activity__plan__year",
        "closing_reading__indicator__plan__year",
    )
    finding = get_object_or_404(rows, number=number)
    links = reading.read_links(finding, request.user)
    verdicts, evidence, open_files = reading.read_proof(finding, request.user)
    context = {
        "room": "market",
        "finding": finding,
        "plans": [link.plan for link in links],
        "story": story(finding, links, verdicts, open_to_desk=request.user.has_perm("market.view_finding")),
        "verdict": verdicts[0] if verdicts else None,
        "proof": proof_of(finding, verdicts),
        "evidence": [(row, row.pk in open_files) for row in evidence],
        "may_work": request.user.has_perm("market.judge_finding"),
    }
    return render(request, "market/finding_detail.html", context)
