"""The supervisor's desk: what waits, oldest first; verify, verify another value or return, after a review."""

import re
import uuid

from django.contrib import messages
from django.db import transaction
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.html import format_html
from django.utils.http import urlencode
from django.utils.timezone import localdate
from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext_lazy

from actionplans import services
from actionplans.admin.desks.progress import chosen_year
from actionplans.admin.desks.queue import Queue, decided_meanwhile
from actionplans.admin.desks.queue_pages import by_plan, page_of
from actionplans.domain.working_years import waiting_by_year
from actionplans.forms.desks.forms import DecisionForm
from actionplans.hooks.queues import oldest_waiting
from actionplans.models import IndicatorReading, ProgressEntry
from actionplans.services.progress import hold_year
from actionplans.services.returns import returnable_plans
from core.admin.pages import for_who_may, framed
from core.forms.errors import refusal_in
from core.sample_marks import sample_context
from council.models import ProgramYear
from filing.idempotency import claim
from persian.jalali import today
from persian.numbers import number

TITLE = pgettext_lazy("actionplans", "Verification")
URL = "admin:actionplans_verify_desk"
DECISION = re.compile(r"([er])(\d{1,18})-decision")
frame = framed(ProgressEntry)


class NothingWritten(Exception):  # noqa: N818  (carries a rollback, not a fault)
    """One decision was refused, so none is written."""


@for_who_may("actionplans.verify_progress")
def verify_desk(request):
    """GET lists what waits; POST ``review`` lists what would become public, ``confirm`` writes it."""
    year = chosen_year(request, default=oldest_waiting)
    if year is None:
        return render(request, "actionplans/verification/page.html", frame(request, title=TITLE, year=None))
    queue = Queue(year, user=request.user)
    if request.method != "POST":
        queue.choose_visit(request.GET.get("visit"))
        return listing(request, queue)
    queue.bind(request.POST)
    act = request.POST.get("act")
    if act == "confirm":
        return confirm(request, queue)
    if act == "review":
        return review(request, queue)
    if act == "select":
        queue.select_unflagged(request.POST.getlist("listed"))
    return listing(request, queue)


def review(request, queue):
    """The page in between: what will be public from the moment it is confirmed. Writes nothing."""
    chosen, gone = queue.decided(), gone_meanwhile(request.POST, queue)
    if not chosen and not gone:
        return listing(request, queue, problem=_("No decisions made yet."))
    if gone or not all_valid(chosen) or not queue.fits_visit(chosen):
        return listing(request, queue, failed=[item for item in chosen if item.form.errors], gone=gone)
    context = frame(
        request,
        title=TITLE,
        year=queue.year,
        visit=queue.visit,
        key=uuid.uuid4().hex,
        **sample_context(item.plan for item in chosen),
        verified=[item for item in chosen if item.form.cleaned_data["decision"] != DecisionForm.RETURN],
        returned=[item for item in chosen if item.form.cleaned_data["decision"] == DecisionForm.RETURN],
        carried=[*queue.carried(), *((name, request.POST.get(name, "")) for name in ("plan", "page"))],
    )
    return render(request, "actionplans/verify_review.html", context)


def all_valid(items):
    """Check every form, not only up to the first bad one."""
    for item in items:
        item.form.is_checked = True
    verdicts = [item.form.is_valid() for item in items]
    return all(verdicts)


def confirm(request, queue):
    """Write the reviewed decisions, all or none. The same confirmation twice writes once."""
    chosen = [item for item in queue.decided() if item.prefix in request.POST.getlist("chosen")]
    facts = sorted(f"{name}={value}" for name, value in request.POST.items() if name[:1] in "er")
    visit = str(queue.visit.pk) if queue.visit else ""
    gone = gone_meanwhile(request.POST, queue)
    try:
        with transaction.atomic():
            is_first = claim("verify_desk", request.POST.get("key", ""), visit, *facts, user=request.user).is_first
            if not is_first:
                messages.info(request, _("These decisions have already been recorded."))
            else:
                hold(chosen, gone, queue)
                write(chosen, gone, by=request.user, visit=queue.visit)
                tell(request, chosen)
    except NothingWritten:
        return listing(request, queue, failed=[item for item in chosen if item.form.errors], gone=gone)
    query = {"year": queue.year.year}
    if queue.visit and any(item.plan in queue.visit.plans.all() for item in queue.items if item not in chosen):
        query["visit"] = visit  # it goes on with the reports that remain
    return redirect(f"{reverse(URL)}?{urlencode(query)}")


def hold(chosen, gone, queue):
    """Hold the year and the rows, so that two supervisors take turns; what the other decided first is moved from chosen
    to gone.
    """
    hold_year(queue.year.pk)
    for model, is_percent in ((ProgressEntry, True), (IndicatorReading, False)):
        keys = [item.pk for item in chosen if item.is_percent == is_percent]
        if keys:
            list(model.objects.select_for_update().filter(pk__in=keys).order_by("pk").values_list("pk"))
            waiting = set(model.objects.waiting().filter(pk__in=keys).values_list("pk", flat=True))
            gone += [decided_meanwhile(item.kind, item.pk) for item in chosen if item.pk in set(keys) - waiting]


def write(chosen, gone, *, by, visit):
    """Raises NothingWritten when any decision is refused; the refusals stand in the forms."""
    if gone or not chosen or not all_valid(chosen):
        raise NothingWritten
    for item in chosen:
        with refusal_in(item.form, at_fields=True):
            decide(item, by=by, visit=visit)
    if any(item.form.errors for item in chosen):
        raise NothingWritten


def decide(item, *, by, visit):
    """One decision through its service, given at the visit if one is chosen."""
    data, common = item.form.cleaned_data, {"by": by, "reason": item.form.cleaned_data["reason"], "visit": visit}
    is_return = data["decision"] == DecisionForm.RETURN
    if item.is_percent and is_return:
        services.return_entry(entry=item.row, earlier=data.get("earlier"), **common)
    elif item.is_percent:
        services.verify_entry(entry=item.row, percent=item.form.verified_figure, **common)
    elif is_return:
        services.return_reading(reading=item.row, earlier=data.get("earlier"), **common)
    else:
        services.verify_reading(reading=item.row, value=item.form.verified_figure, **common)


def gone_meanwhile(data, queue):
    """What was decided on this page, but by somebody else first: (title, what they decided)."""
    posted = [DECISION.fullmatch(name) for name, value in data.items() if value and name.endswith("-decision")]
    missing = [(match[1], int(match[2])) for match in posted if match and match[1] + match[2] not in queue.by_prefix]
    return [found for found in (decided_meanwhile(kind, pk) for kind, pk in missing) if found]


def tell(request, chosen):
    count = len(chosen)
    text = ngettext("%(count)s decision was recorded.", "%(count)s decisions were recorded.", count)
    plan = chosen[0].plan
    if all(item.plan == plan for item in chosen):
        url = reverse("reports:plan_detail", args=[plan.year.year, plan.number])
    else:
        url = reverse("reports:year_detail", args=[plan.year.year])
    messages.success(request, with_public_link(text % {"count": number(count)}, url))


def with_public_link(text, url):
    return format_html('{} <a href="{}">{}</a>', text, url, _("View the public page"))


def listing(request, queue, *, problem="", failed=(), gone=()):
    """The list. Items in error come first to the eye: they are named on top, with links."""
    plan = request.POST.get("plan") or request.GET.get("plan") or ""
    items = [item for item in queue.items if str(item.plan.number) == plan or not plan or item.form.is_bound]
    page, shown = page_of(items, request.POST.get("page") or request.GET.get("page"))
    queue.read_evidence(shown)
    counts, decided = waiting_by_year(), queue.decided()
    years = ProgramYear.objects.exclude(state=ProgramYear.State.PLANNING).order_by("-year")
    context = frame(
        request,
        title=TITLE,
        year=queue.year,
        plans=returnable_plans(request.user).filter(year=queue.year).select_related("year").order_by("number"),
        years=[(year, counts[year.pk]) for year in years],
        all_years=counts.total(),
        plan_count=len({item.plan.pk for item in queue.items}),
        waited=(today() - localdate(queue.items[0].row.recorded_at)).days if queue.items else 0,
        groups=by_plan(shown),
        page=page,
        query=urlencode({"year": queue.year.year, "plan": plan, "visit": queue.visit.pk if queue.visit else ""}),
        decided=len(decided),
        decidable=sum(not item.is_own for item in shown),
        **sample_context(queue.plans, if_empty=queue.year.is_sample),
        plan=plan,
        visits=queue.visits,
        visit=queue.visit,
        items=shown,
        imports=queue.imports,
        total=len(queue.items),
        unflagged=sum(item.may_be_bulk and item not in decided for item in shown),
        problem=problem,
        failed=failed,
        gone=gone,
        words=DecisionForm.READY,
    )
    return render(request, "actionplans/verification/page.html", context)
