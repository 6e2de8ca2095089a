"""Accept or dismiss lead institutions' reports on the progress entry page."""

from typing import Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db.models import Q
from django.http import HttpRequest, QueryDict
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from accounts.domain.current_user import signed_in_user
from actionplans.forms.desks.attachments import kept_token
from actionplans.forms.desks.forms import Refusable, row_text
from actionplans.models import ActionPlan, LeadReport
from actionplans.services import pass_over
from core.forms.errors import refusal_in
from council.models import ProgramYear
from persian.numbers import number


class AnswerForm(Refusable):
    """The reply to a dismissed report. Empty leaves it unanswered."""

    hides_optional = True

    answer = row_text(gettext_lazy("Your reply to the sender"))

    def __init__(self, data: Any = None, *, report: LeadReport) -> None:
        super().__init__(data, prefix=f"s{report.pk}", auto_id="%s")
        self.report = report
        self.about = str(report.institution)


def sent_in(year: ProgramYear) -> list[LeadReport]:
    """Unanswered reports, newest first. One query."""
    return list(LeadReport.objects.waiting().of_year(year).select_related("file").order_by("-pk"))


def dismissed_for(plan: ActionPlan) -> list[LeadReport]:
    """Newest first. One query."""
    rows = LeadReport.objects.of_year(plan.year).filter(Q(activity__plan=plan) | Q(indicator__plan=plan))
    return list(rows.filter(state=LeadReport.State.PASSED).order_by("-pk"))


def with_taken(request: HttpRequest, reports: list[LeadReport]) -> QueryDict:
    """The POST data with the chosen report copied into its row. A figure already typed is not replaced."""
    data: Any = request.POST
    if "take" not in data:
        return data
    report = next((one for one in reports if str(one.pk) == data["take"]), None)
    if report is None:
        messages.info(request, _("This has since been answered or withdrawn."))
        return data
    data = data.copy()
    row = report.row_prefix
    text, figure = ("narrative", "percent") if report.activity_id else ("note", "value")
    typed = data.get(f"{row}-{text}", "").strip()
    data[f"{row}-{text}"] = "\n".join(filter(None, [typed, report.text]))
    if not (data.get(f"{row}-{figure}", "").strip() or report.is_redefined):
        data[f"{row}-{figure}"] = number(getattr(report, figure))
        data.pop(f"{row}-same", None)
    data.appendlist(f"{row}-taken", str(report.pk))
    if report.file_id:
        data.appendlist(f"{row}-kept", kept_token(report.file))
    return data


def answer_forms(data: QueryDict, reports: list[LeadReport]) -> list[AnswerForm]:
    """The forms that have a reply or whose button was clicked."""
    free = [one for one in reports if str(one.pk) not in data.getlist(f"{one.row_prefix}-taken")]
    found = [AnswerForm(data, report=report) for report in free]
    return [one for one in found if one["answer"].value() or str(one.report.pk) == data.get("pass")]


def answer(request: HttpRequest, found: list[AnswerForm]) -> list[AnswerForm]:
    """Dismiss the reports and return the forms with errors."""
    failed = []
    for form in found:
        with refusal_in(form, at_fields=True):
            if form.is_valid():
                pass_over(report=form.report, answer=form.cleaned_data["answer"], by=signed_in_user(request))
        if form.errors:
            failed.append(form)
    if count := len(found) - len(failed):
        text = ngettext(
            "%(count)s report from an institution was dismissed. The sender can see your reply.",
            "%(count)s reports from institutions were dismissed. The senders can see your replies.",
            count,
        )
        messages.success(request, text % {"count": number(count)})
    return failed


def refuse_answered(taken: list[LeadReport], asked: list[str]) -> None:
    """Raises ValidationError if a report being accepted was answered or withdrawn meanwhile."""
    if len(taken) < len(set(asked)):
        text = _("The institution’s report has since been answered or withdrawn. Check the row, then record it.")
        raise ValidationError(text, code="answered")
