"""The page that deletes a draft plan."""

from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.domain.current_user import signed_in_user
from accounts.registries.mistakes import Deletion
from actionplans.models import ActionPlan
from actionplans.models.undecided import undecided
from actionplans.services.dropping import drop_draft, removal_refusals
from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may
from core.forms.reasons import reason_form


@for_who_may("actionplans.delete_actionplan")
def draft_delete(request: HttpRequest, plan: ActionPlan) -> HttpResponse:
    user = signed_in_user(request)
    back = reverse("admin:actionplans_year", args=[plan.year.year])

    def check() -> None:
        if refusals := removal_refusals(plan, user):
            raise ValidationError(refusals)

    consequences = Deletion(plan).summary(user)
    if plan.proposals.filter(undecided()).exists():
        consequences.append(_("It is taken off its proposal. Check the weights of the other plans afterwards."))
    return confirm_step(
        request,
        model=ActionPlan,
        title=_("Delete this draft"),
        subject=plan,
        consequences=consequences,
        check=None if request.method == "POST" else check,
        form_class=reason_form(required=False),
        perform=lambda why: drop_draft(plan=plan, by=user, why=why),
        back=back,
        done=_("The draft plan was removed."),
        is_final=True,
    )
