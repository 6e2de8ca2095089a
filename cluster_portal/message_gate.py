"""Pages that depend on a code or another message say so at their start, in a portal without email and SMS."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.cache import add_never_cache_headers

from post.channels import can_send_messages

FOR_EVERYBODY = {
    "account_signup",
    "account_request_login_code",
    "account_reset_password",
    "account_email",
    "account_change_phone",
    "accounts:digest",
    "market:firm_need_letters",
    "members:desk_notifications",
    "members:firm_write",
    "notices:follow",
    "trainings:jobs_start",
    "trainings:job_apply",
}
FOR_VISITORS = {"trainings:enrol", "trainings:mine", "ideas:submit_start"}  # a signed-in user needs no code here


def needs_messages_page(request: HttpRequest, view_name: str) -> HttpResponse | None:
    """The page to show in place of the view; None if the view can work."""
    if can_send_messages():
        return None
    if view_name not in FOR_EVERYBODY and (view_name not in FOR_VISITORS or request.user.is_authenticated):
        return None
    context = {"may_sign_in": view_name in FOR_VISITORS}
    response = render(request, "accounts/needs_messages.html", context, status=409 if request.method == "POST" else 200)
    add_never_cache_headers(response)
    return response
