"""Decisions by mail: what a year decided between its meetings, and the page on which a member answers a ballot."""

from django.db.models.functions import Coalesce
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.http import require_safe

from accounts.domain.links import OpenedLink
from accounts.views.guards.link_pages import link_view
from core.admin.pages import REFUSED, read_or_write
from core.cache.caching import public_page
from council.domain.signing import BALLOT_LINK
from council.domain.voters import voter_of
from council.models import Decision, Meeting
from council.notifications.ballot_messages import shown_subject
from council.views.desk.forms import VoteForm


@require_safe
@public_page
def decisions_between(request: HttpRequest, year: int) -> HttpResponse:
    """What was put to the members by mail in a year: adopted and rejected, newest first. Three queries at the most."""
    between = get_object_or_404(Meeting.rows.select_related("year"), year__year=year, number=Meeting.BETWEEN)
    decided = (Decision.State.ADOPTED, Decision.State.REJECTED)
    rows = Decision.objects.visible_to(request.user).filter(agenda_item__meeting=between, state__in=decided)
    day = Coalesce("adopted_on", "ballot__rejected_on", "ballot__last_day")
    rows = rows.without_corrections().for_rows().select_related("ballot").order_by(day.desc(), "-pk")
    if not rows:
        raise Http404
    between.has_paper_decisions = any(row.paper for row in rows)
    return render(request, "council/decisions_between.html", {"room": "council", "meeting": between, "decisions": rows})


@read_or_write
@link_view(BALLOT_LINK)
def ballot_answer(request: HttpRequest, link: OpenedLink) -> HttpResponse:
    """The voting page behind a personal link. A vote may be changed through the last day."""
    paper = link.subject
    form = VoteForm(paper, request.POST if request.method == "POST" else None, initial={"choice": paper.choice})
    if form.record(request):
        return redirect("council:ballot_answer", link.token)
    context = {
        "room": "council",
        "paper": paper,
        "ballot": paper.ballot,
        "decision": paper.ballot.decision.open_to_members(),
        "linked": shown_subject(paper.ballot),
        "own_institutions": {seat.institution_id for seat in voter_of(paper).seats} - {None},
        "form": form,
    }
    return render(request, "council/ballot.html", context, status=REFUSED if form.errors else 200)
