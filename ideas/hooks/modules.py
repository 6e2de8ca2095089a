"""Ideas as an optional module."""

from django.utils.translation import gettext_lazy as _

from core.modules import Module, register
from ideas.models import Idea, IdeaCall
from persian.jalali import today

DECIDED = (Idea.State.ADOPTED, Idea.State.REJECTED, Idea.State.CONVERTED)

register(
    Module(
        key="ideas",
        title=_("Ideas"),
        description=_("The public sends in ideas, which are scored and may become plans."),
        order=40,
        urls=("ideas:*", "admin:ideas_*"),
        published=("ideas:idea_list", "ideas:idea_detail", "ideas:call_*", "ideas:track", "ideas:track_form"),
        always_open=("ideas:track_form",),
        code=("ideas.*",),
        message_kinds=("ideas.*",),
        search_kinds=("idea",),
        help_pages=("ideas",),
        unfinished=(
            (_("Ideas without a decision"), lambda: Idea.objects.exclude(state__in=DECIDED).count()),
            (_("Open calls for ideas"), lambda: IdeaCall.objects.open_on(today()).count()),
        ),
    )
)
