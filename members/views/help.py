"""The public help page for a firm's representative."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.translation import get_language
from django.views.decorators.http import require_safe

from core.cache.caching import public_page


@require_safe
@public_page
def representative_help(request: HttpRequest) -> HttpResponse:
    context = {"room": "members", "body": f"members/help/{get_language()}.html"}
    return render(request, "members/help/page.html", context)
