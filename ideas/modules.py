"""Ideas as an optional module."""

from django.utils.translation import gettext_lazy as _

from core.modules import Module, register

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
    )
)
