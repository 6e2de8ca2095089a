"""One activity's whole story: what was agreed, what was reported, and what the supervisor said to it."""

from functools import cache

from django.contrib.auth.decorators import permission_required
from django.db.models import Prefetch
from django.shortcuts import get_object_or_404, render
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_safe

from actionplans.admin.desks.queue import with_size
from actionplans.domain.supervision import unverified_label
from actionplans.models import Activity, Evidence, ProgressEntry, Verification
from actionplans.services.returns import returnable
from core.admin.pages import frame
from core.db.pagination import page_of
from council.models.cluster import in_language

TITLE = gettext_lazy("Progress reports for an activity")
ON_A_PAGE = 15


@require_safe
@permission_required("actionplans.view_progressentry", raise_exception=True)
def activity_history(request, pk):
    """Newest first, returned ones too, each with its evidence and every verdict. A fixed number of queries."""
    activity = get_object_or_404(Activity.objects.select_related("plan__year"), pk=pk)
    entries = (
        activity.entries.with_replaced()
        .select_related("recorded_by")
        .prefetch_related(
            Prefetch("verifications", Verification.objects.select_related("by").order_by("pk")),
            Prefetch("evidence", with_size(Evidence.objects.all())),
        )
    )
    page = page_of(entries, ON_A_PAGE, request.GET.get("page"))
    baselines = activity.baseline_rows.select_related("baseline__decision").order_by("-baseline__version")
    done_when = in_language(activity.done_when, activity.done_when_en)
    context = frame(request, title=TITLE, activity=activity, done_when=done_when, page=page, baselines=baselines)
    context["unverified_label"] = cache(unverified_label)
    context["can_return"] = returnable(ProgressEntry, request.user).filter(activity=activity).exists()
    return render(request, "actionplans/activity_history.html", context)
