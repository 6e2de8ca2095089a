"""Middleware that fails any test whose page has an empty ``action``, ``href`` or ``src``."""

import re

EMPTY_URL = re.compile(rb"""<[a-z][^<>]*\s(?:action|formaction|href|src)=(?:"\s*"|'\s*')""")
CANDIDATE = re.compile(rb"""=["'](?:(?<=action=.)|(?<=href=.)|(?<=src=.))\s*["']""")  # much faster to search for


def reject_empty_urls(get_response):
    def middleware(request):
        response = get_response(request)
        is_page = not response.streaming and response.get("Content-Type", "").startswith("text/html")
        if is_page and CANDIDATE.search(response.content) and (found := EMPTY_URL.search(response.content)):
            raise AssertionError(f"{request.path} has an empty URL: {found[0].decode()}")
        return response

    return middleware
