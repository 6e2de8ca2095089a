"""Accept a course place that a firm requested, through a personal link."""

from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render

from accounts.domain.links import OpenedLink
from accounts.services.contact_codes import confirm_contact
from accounts.views.guards.door import remember
from accounts.views.guards.link_pages import link_view
from core.admin.pages import REFUSED, read_or_write
from members.models import Firm
from trainings.domain.links import INVITATION
from trainings.services.address_holders import find_other_learner
from trainings.services.requests import complete_request
from trainings.views.name_question import must_ask


@read_or_write
@link_view(INVITATION)
def enrol_invited(request: HttpRequest, link: OpenedLink) -> HttpResponse:
    """Only POST accepts the place, because mail clients prefetch links."""
    asked = link.subject
    refusals: list[str] = []
    holder = find_other_learner(asked)
    is_accepted = request.method == "POST" and not must_ask(request, holder)
    if is_accepted:
        try:
            confirm_contact(asked)
            complete_request(request=asked, full_name=holder)
        except ValidationError as refusal:
            refusals = refusal.messages
    if asked.enrolment_id or (is_accepted and not refusals):
        remember(request, asked)
        return redirect("trainings:enrol_code", asked.course.slug, asked.pk)
    context = {
        "asked": asked,
        "course": asked.course,
        "refusals": refusals,
        "sample": asked.course.is_sample,
        "holder": holder,
        "is_for_another": "another" in request.GET,
        "firms": Firm.objects.of(request.user).active(),
        "room": "trainings",
    }
    status = REFUSED if refusals else 200
    return render(request, "trainings/enrol_invited.html", context, status=status)
