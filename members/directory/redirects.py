"""The public addresses of a record that was merged lead to the one that was kept."""

from collections.abc import Callable
from functools import wraps

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect

from members.models import DirectoryEntry

View = Callable[..., HttpResponse]


def following_merges(view: View, url_name: str) -> View:
    """Only to a listed member: a redirect must not tell that an unlisted one exists."""

    @wraps(view)
    def respond(request: HttpRequest, slug: str) -> HttpResponse:
        try:
            return view(request, slug=slug)
        except Http404:
            entry = DirectoryEntry.objects.filter(firm__merged_records__slug=slug).first()
            if entry is None:
                raise
            return redirect(url_name, entry.slug, permanent=True)

    return respond
