"""Redirects for SMS short links."""

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseRedirect
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from post.short_links import target_of


@require_safe
@never_cache
def follow(request: HttpRequest, code: str) -> HttpResponse:
    """Redirect to the target, which checks its own token."""
    address = target_of(code)
    if address is None:
        raise Http404(_("This short link is not valid."))
    return HttpResponseRedirect(address)
