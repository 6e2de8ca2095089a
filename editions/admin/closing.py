"""Writing and publishing the closing report."""

from typing import Any, cast

from django import forms
from django.contrib import admin, messages
from django.http import HttpRequest
from django.utils.translation import gettext_lazy as _

from accounts.models import User
from core.admin.replaced_pages import ReplacedListAdmin
from core.forms.public import PUBLIC_TEXTS
from council.admin.base import CouncilAdmin
from editions.domain.closing.document import closing_document, programme_reports
from editions.models import ClosingReport, ClosingVersion
from editions.models.closing import CRITERIA
from editions.services import publish_closing_report
from filing.data_checks import open_findings
from filing.services import record_change
from filing.versions import VersionedModelForm
from reports.domain.price_checks import PRICE_BREAKS


class ClosingReportForm(VersionedModelForm):
    hides_optional = CRITERIA  # a draft may lack them, but publishing needs all
    new_version = forms.BooleanField(
        label=_("Publish as a new version"),
        required=False,
        help_text=_("With this text and today’s figures. Otherwise your changes are saved as a draft."),
    )


# mypy rejects the bases because CouncilAdmin's unannotated formfield_overrides does not match Django's type.
@admin.register(ClosingReport)
class ClosingReportAdmin(ReplacedListAdmin, CouncilAdmin):  # type: ignore[misc]
    public_hint = PUBLIC_TEXTS
    list_screen = "admin:reports_overview"
    never = ["delete"]
    form = ClosingReportForm
    fields = [*((name, f"{name}_en") for name in (*CRITERIA, "signatory")), "is_published"]
    change_form_template = "admin/editions/closing_report.html"

    def has_add_permission(self, request: HttpRequest) -> bool:
        return super().has_add_permission(request) and not ClosingReport.objects.exists()

    def get_fields(self, request: HttpRequest, obj: ClosingReport | None = None) -> list[Any]:
        has_version = obj and obj.is_published and ClosingVersion.objects.exists()
        return [*super().get_fields(request, obj), *(["new_version"] if has_version else [])]

    def render_change_form(self, request: HttpRequest, context: dict[str, Any], *args: Any, **kwargs: Any) -> Any:
        versions = list(ClosingVersion.objects.all())
        report = ClosingReport.objects.first()
        context |= {
            "annual_reports": programme_reports(),
            "versions": versions,
            "has_changes": report and versions and versions[0].document != closing_document(report),
            "is_undated": report and report.is_published and not versions,
            "price_breaks": open_findings(PRICE_BREAKS.name),
        }
        return super().render_change_form(request, context, *args, **kwargs)

    def save_model(self, request: HttpRequest, obj: ClosingReport, form: Any, change: bool) -> None:
        super().save_model(request, obj, form, change)
        states = {True: "public", False: "private"}
        old = states[form.initial["is_published"]] if change else ""
        record_change(obj, by=request.user, old=old, new=states[obj.is_published])
        latest = ClosingVersion.objects.first()
        if obj.is_published and (old != "public" or latest is None or form.cleaned_data.get("new_version")):
            latest = publish_closing_report(by=cast(User, request.user))
        if obj.is_published:
            messages.info(request, _("The public now sees: %(version)s.") % {"version": latest})
