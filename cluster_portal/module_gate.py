"""Middleware that closes the pages of modules that are switched off, and those that need email or SMS."""

from collections.abc import Callable
from typing import Any

from django.contrib import admin
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.cache import add_never_cache_headers

from cluster_portal.context import cluster_of
from cluster_portal.message_gate import needs_messages_page
from core import cluster_settings, governance, modules

SAFE_METHODS = ("GET", "HEAD")


class ModuleMiddleware:
    """Within a request, the cluster's settings come from the row that the page frame reads anyway."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        with cluster_settings.read_from(lambda: cluster_of(request)), governance.as_of():
            return self.get_response(request)

    def process_view(self, request: HttpRequest, view: Any, args: Any, kwargs: Any) -> HttpResponse | None:
        name = request.resolver_match.view_name if request.resolver_match else ""
        for module in modules.owners("urls", name):
            stays_open = module.always_open + (module.published if request.method in SAFE_METHODS else ())
            if not modules.matches(name, stays_open) and not modules.is_on(module.key):
                return switched_off(request, module)
        return needs_messages_page(request, name)

    def process_exception(self, request: HttpRequest, error: Exception) -> HttpResponse | None:
        return switched_off(request, error.module) if isinstance(error, modules.SwitchedOffError) else None


def switched_off(request: HttpRequest, module: modules.Module) -> HttpResponse:
    """Say that the module is not in use. A posted form is not saved, and its text is shown so that it can be copied."""
    context = {"module": module, "title": module.title}
    namespace = request.resolver_match.namespace if request.resolver_match else ""
    is_admin = namespace == "admin" and admin.site.has_permission(request)
    if is_admin:
        context |= admin.site.each_context(request)
    template = "admin/module_off.html" if is_admin else "module_off.html"
    response = render(request, template, context, status=200 if request.method in SAFE_METHODS else 409)
    add_never_cache_headers(response)
    return response
