"""The pages that discard a draft annual report, and withdraw a final one before it is published."""

from django import forms
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse

from core.admin.confirmation import confirm_step
from core.governance import gettext as _
from council.models import ProgramYear
from editions.models import YearEdition
from editions.services import drop_edition, take_back_edition
from editions.services.publishing import check_withdrawable


def require_draft(draft: YearEdition | None) -> None:
    if draft is None:
        raise ValidationError(_("No annual report is being prepared for this year any more."))


def discard_draft(request: HttpRequest, year: ProgramYear) -> HttpResponse:
    draft = YearEdition.objects.filter(year=year, state=YearEdition.State.DRAFT).first()
    return confirm_step(
        request,
        model=YearEdition,
        title=_("Discard draft"),
        subject=draft,
        consequences=[_("The explanations typed for this draft are deleted. The year’s records do not change.")],
        form_class=forms.Form,
        check=lambda: require_draft(draft),
        perform=lambda: drop_edition(edition=draft, by=request.user),
        is_final=True,
        back=request.path,
        done=_("The draft report was discarded. None of it had been published."),
    )


def withdraw_report(request: HttpRequest, year: ProgramYear) -> HttpResponse:
    edition = YearEdition.objects.frozen().filter(year=year).first()

    def check() -> None:
        if edition is None:
            raise ValidationError(_("This year has no final annual report."))
        check_withdrawable(edition)

    return confirm_step(
        request,
        model=YearEdition,
        title=_("Withdraw the final annual report"),
        subject=edition,
        consequences=[
            _("The report will not be published, and you can start a new one. It keeps its position in the chain."),
            _("The next version starts with the explanations typed for this one."),
        ],
        check=check,
        perform=lambda why: take_back_edition(edition=edition, by=request.user, why=why),
        back=request.path,
        done=_("%(edition)s was withdrawn.") % {"edition": edition},
    )


UNDO_PAGES = {"drop": discard_draft, "back": withdraw_report}
