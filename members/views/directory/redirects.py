"""Redirect a merged record's public URLs to the surviving record."""

from collections.abc import Callable
from functools import wraps

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect

from members.models import DirectoryEntry

View = Callable[..., HttpResponse]


def successor_of(slug: str) -> tuple[str] | None:
    """The slug of the surviving record, if it is listed: a redirect must not reveal that an unlisted one exists."""
    return DirectoryEntry.objects.filter(firm__merged_records__slug=slug).values_list("slug").first()


def following_merges(view: View, url_name: str) -> View:
    @wraps(view)
    def respond(request: HttpRequest, slug: str) -> HttpResponse:
        try:
            return view(request, slug=slug)
        except Http404:
            successor = successor_of(slug)
            if successor is None:
                raise
            return redirect(url_name, *successor, permanent=True)

    return respond
