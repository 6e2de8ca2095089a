"""The Activity and Profile tabs of a firm's account."""

from operator import attrgetter
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.http import require_safe

from accounts.registries.start import Offer
from accounts.registries.waiting import own_pages_for
from accounts.views.account.views import second_factors
from members.domain.consents import has_chosen
from members.hooks.start import at_desk
from members.models import Enquiry, Firm, FirmChange
from members.registries.activities import firm_activities
from members.registries.panels import desk_panels
from members.views.desk.views import own_firm, show
from persian.numbers import number
from persian.pairs import in_language

LATEST = 8  # activities above the other cards


@require_safe
@own_firm
def activity(request: HttpRequest, firm: Firm) -> HttpResponse:
    panels = desk_panels.of(firm, request.user)
    shown = [panel for panel in panels if panel.get("key") == request.GET.get("show", "")]
    cards = []
    history = {}
    if not shown:
        history = describe_history(request, firm)
        shown = [panel for panel in panels if "row" not in panel]
        business = [panel["row"] for panel in panels if panel.get("is_business")]
        others = [panel["row"] for panel in panels if "row" in panel and not panel.get("is_business")]
        others += [Offer(title=page.title, url=page.url, icon="government") for page in own_pages_for(request.user)]
        cards = [(_("Business"), [messages_row(firm), *business]), (_("In the cluster"), others)]
    response: HttpResponse = show(request, firm, "activity", cards=cards, panels=shown, history=history)
    return response


def describe_history(request: HttpRequest, firm: Firm) -> dict[str, Any]:
    found = [one for rows in firm_activities.of(firm, request.user) for one in rows]
    found.sort(key=attrgetter("day"), reverse=True)
    return {"rows": found if "all" in request.GET else found[:LATEST], "count": len(found)}


def messages_row(firm: Firm) -> Offer:
    count = Enquiry.objects.waiting().filter(firm=firm).count()
    note = _("%(count)s awaiting your reply") % {"count": number(count)} if count else _("Nothing pending")
    return Offer(title=_("Messages"), url=at_desk(firm, "desk_enquiries"), facts=[note], icon="mail")


@require_safe
@own_firm
def profile(request: HttpRequest, firm: Firm) -> HttpResponse:
    count = firm.representatives.current().count()
    people = ngettext("%(count)s representative", "%(count)s representatives", count) % {"count": number(count)}
    is_pending = firm.changes.filter(state=FirmChange.State.PENDING).exists()
    details = _("A change is awaiting review") if is_pending else _("Name, ID, city, sectors; changes are reviewed")
    pages = [
        (_("Reviewed details"), "desk_change", details),
        (_("Documents"), "desk_documents", ""),
        (_("People"), "desk_people", people),
        (_("Notifications"), "desk_notifications", _("Who gets which messages")),
        (_("Membership"), "desk_firm", _("Tracking code, history, your data, leaving")),
    ]
    response: HttpResponse = show(
        request,
        firm,
        "profile_tab",
        edit=Offer(title=_("Description, logo and capabilities"), url=at_desk(firm, "desk_profile"), icon=""),
        rows=[Offer(title=title, url=at_desk(firm, name), button=note, icon="") for title, name, note in pages],
        factors=second_factors(request.user),
        is_found=hasattr(firm, "entry"),
        preview=[] if firm.is_listed else listing_preview(firm),
    )
    return response


def listing_preview(firm: Firm) -> list[object]:
    """What the switch would publish."""
    details: dict[str, list[object]] = {
        "shows_city": [firm.city],
        "shows_size": [firm.get_size_display()],
        "shows_about": [in_language(firm.about, firm.about_en)],
        "shows_website": [firm.website],
        "shows_phone": [firm.public_phone],
        "shows_sections": list(firm.sections.all()),
        "shows_capabilities": list(firm.capabilities.all()),
    }
    implied = () if has_chosen(firm) else Firm.BY_ONE_CHOICE
    shown = [values for consent, values in details.items() if getattr(firm, consent) or consent in implied]
    return [firm, *(value for values in shown for value in values if value)]
