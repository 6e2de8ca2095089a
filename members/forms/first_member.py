"""The way out of a required choice of firms on a portal that has none."""

from django.http import HttpRequest
from django.urls import reverse
from django.utils.html import format_html
from django.utils.translation import gettext

from members.models import Firm


def first_member_link(request: HttpRequest) -> str:
    """Help text for an empty choice of firms. A new tab leaves the form as typed, and its search finds the firm."""
    if not request.user.has_perm("members.add_firm") or Firm.objects.exists():
        return ""
    link = '<a href="{}" target="_blank" rel="noopener">{}</a>'
    return format_html(link, reverse("admin:members_firm_add"), gettext("Add the first member (opens a new tab)"))
