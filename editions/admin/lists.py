"""The read-only record of an annual report, and the page that links one to a decision."""

from functools import partial

from django.contrib import admin
from django.core.exceptions import ValidationError
from django.shortcuts import get_object_or_404, render
from django.urls import path, reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from actionplans.forms import editable_proposals
from core.admin.actions import Action, Actions
from core.admin.pages import for_who_may, frame
from core.admin.replaced_pages import ReplacedListAdmin, replaced_by
from council.domain.proposal_links import proposal_url
from council.models import Decision
from editions.admin.desk import ProposeForm, edition_prepare
from editions.admin.period import period_report
from editions.models import YearEdition
from editions.services import propose_edition, withdraw_edition
from filing.admin import ReadOnlyAdmin


@for_who_may("editions.propose_edition")
def edition_propose(request, pk):
    """Which edition a decision publishes; POST ties one to it, or takes it off. Some seven queries."""
    decision = get_object_or_404(Decision.objects.select_related("agenda_item__meeting__year"), pk=pk)
    tied = decision.editions.select_related("year", "decision").first()
    propose = Action(
        "propose",
        _("Link the report to this decision"),
        form_class=partial(ProposeForm, user=request.user, initial={"edition": tied}),
        perform=partial(propose_edition, decision=decision, by=request.user),
        done=_("The annual report will be published when the decision is adopted."),
        success_url=lambda _result: proposal_url(decision),
    )
    remove = Action(
        "withdraw",
        _("Remove from the decision"),
        perform=partial(withdraw, request, decision, tied),
        done=lambda is_withdrawn: (
            _("The annual report was removed, and the proposal to publish it was withdrawn.")
            if is_withdrawn
            else _("The annual report was removed from the decision.")
        ),
        success_url=lambda is_withdrawn: reverse("admin:reports_overview") if is_withdrawn else "",
    )
    actions = Actions(request, [propose, remove], default="propose")
    if response := actions.dispatch():
        return response
    context = frame(
        request,
        YearEdition,
        title=_("Publish an annual report by decision"),
        decision=decision,
        meeting=decision.agenda_item.meeting,
        tied=tied,
        is_proposed=editable_proposals().filter(pk=decision.pk).exists(),
        form=actions.offered["propose"].form,
        problems=actions.refusals,
    )
    return render(request, "admin/editions/propose.html", context, status=actions.status)


def withdraw(request, decision, tied):
    """Return whether the proposal was withdrawn too."""
    if tied is None:
        raise ValidationError(_("No annual report is linked to this decision any more."))
    withdraw_edition(edition=tied, decision=decision, by=request.user)
    return not Decision.objects.filter(pk=decision.pk, state=decision.state).exists()


@admin.register(YearEdition)
class YearEditionAdmin(ReplacedListAdmin, ReadOnlyAdmin):
    list_screen = "admin:reports_overview"
    fields = [
        "shown_name", "state", "as_of", "erratum", "erratum_en", "sha256", "previous", "place", "seal", "frozen_at",
        "decision", "published_at", "is_sample",
    ]  # fmt: skip
    readonly_fields = ["shown_name"]
    own_pages = [
        path("years/", replaced_by(list_screen), name="editions_years"),
        path("period/", period_report, name="editions_period"),
        path("prepare/<int:year>/", edition_prepare, name="editions_prepare"),
        path("propose/<int:pk>/", edition_propose, name="editions_propose"),
    ]

    def get_queryset(self, request):
        return super().get_queryset(request).visible_to(request.user).defer("document")

    @admin.display(description=gettext_lazy("annual report"))
    def shown_name(self, edition):
        return str(edition)
