"""What the council and the desk show of editions: the kind of decision that publishes one, its panel, what waits."""

from django.db.models import Exists, OuterRef, Q
from django.urls import reverse
from django.utils.translation import gettext_lazy

from accounts.registries.waiting import WaitingItem
from core.db.subqueries import compiled_daily
from core.governance import gettext as _
from council.models import Decision, ProgramYear
from council.registries.effects import Kind
from editions.models import YearEdition


def publish_url(decision):
    """The page on which an edition is tied to a proposed decision; None once it is decided."""
    if decision.state != Decision.State.PROPOSED:
        return None
    return reverse("admin:editions_propose", args=[decision.pk])


PUBLISH_EDITION = Kind(
    "publish_edition", gettext_lazy("publication of an annual report"), Q(editions__isnull=False), publish_url, order=70
)


def decision_editions(decision, user):
    """The editions that this decision published. One query."""
    rows = list(decision.editions.visible_to(user).published().select_related("year").order_by("pk"))
    return panel("editions/decision.html", rows)


def proposal_editions(decision, user):
    """What its adoption would publish. One query."""
    rows = list(decision.editions.visible_to(user).filter(state=YearEdition.State.FROZEN).select_related("year"))
    return panel("editions/proposal.html", rows)


def panel(template, rows):
    is_sample = any(row.is_sample for row in rows)
    return {"template": template, "context": {"editions": rows, "is_sample": is_sample}} if rows else None


@compiled_daily
def years_without_edition():
    """Closed years with no final annual report; one that was withdrawn does not count."""
    frozen = YearEdition.objects.frozen().filter(year=OuterRef("pk"), taken_back__isnull=True)
    return ProgramYear.objects.filter(~Exists(frozen), state=ProgramYear.State.CLOSED)


@compiled_daily
def years_to_publish():
    """Years whose newest annual report is final but not published. One that a newer version follows waits no more."""
    newer = YearEdition.objects.filter(year=OuterRef("year"), number__gt=OuterRef("number"))
    return ProgramYear.objects.filter(pk__in=YearEdition.objects.to_publish().filter(~Exists(newer)).values("year"))


def waiting_items(user):
    """Closed years without a frozen edition, and frozen editions that no decision publishes yet. A query each."""
    items = []
    if user.has_perm("editions.freeze_edition"):
        closed, url = years_without_edition().count(), f"{reverse('admin:reports_overview')}?waits=1"
        hint = _("Each year ends with a final annual report that cannot be changed.")
        items.append(WaitingItem(closed, _("Closed years without an annual report"), url, hint))
    if user.has_perm("editions.propose_edition"):
        waits = years_to_publish().count()
        url = f"{reverse('admin:reports_overview')}?waits=publish"
        items.append(
            WaitingItem(
                waits, _("Final annual reports to publish"), url, _("Publishing them takes a council decision.")
            )
        )
    return items
