"""The annual surveys as an optional module."""

from django.utils.translation import gettext_lazy as _

from core.modules import Module, register
from members.models import ReturnRound

register(
    Module(
        key="surveys",
        title=_("Annual surveys"),
        description=_("Members report their sales and employment each year, and the totals are published."),
        order=60,
        urls=(
            "members:firm_return",
            "members:verdict",
            "reports:year_firms*",
            "admin:members_returnround_*",
            "admin:sales_bands",
            "admin:members_firm_survey*",
        ),
        published=("reports:year_firms*",),
        code=(
            "members.views.desk.returns",
            "members.hooks.return_queues",
            "members.hooks.upcoming_surveys",
            "members.admin.staff.surveys",
        ),
        message_kinds=("members.survey_*",),
        jobs=("yearly returns", "closing of surveys"),
        help_pages=("surveys",),
        unfinished=((_("Open annual surveys"), lambda: ReturnRound.objects.open().count()),),
    )
)
