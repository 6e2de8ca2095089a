"""Caching of public pages: HTTP cache headers, the page cache for anonymous requests, and the view cache."""
