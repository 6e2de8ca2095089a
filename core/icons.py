"""The line icons of the public pages, drawn on a 24 × 24 grid: ``{% icon "search" %}``."""

from functools import cache

from django.utils.html import format_html
from django.utils.safestring import SafeString

PATHS = {
    "arrow": "M5 12h14M13 6l6 6-6 6",
    "award": "M12 3a6 6 0 100 12 6 6 0 000-12zM8.5 14L7 21l5-2 5 2-1.5-7",
    "bag": "M5 8h14l1 12H4zM9 11V7a3 3 0 0 1 6 0v4",
    "ballot": "M4 14h16v6H4zM7 14V4h10v10M9.5 9l2 2 3-4",
    "bell": "M6 17v-6a6 6 0 0 1 12 0v6l2 1H4zM10 21h4",
    "briefcase": "M3 8h18v12H3zM9 8V4h6v4M3 13h18",
    "calendar": "M4 6h16v14H4zM4 10h16M8 3v4M16 3v4",
    "chevron": "M9 5l7 7-7 7",
    "close": "M6 6l12 12M18 6L6 18",
    "down": "M6 9l6 6 6-6",
    "download": "M12 4v11M7 11l5 5 5-5M5 20h14",
    "external": "M14 4h6v6M20 4l-9 9M18 14v6H4V6h6",
    "factory": "M3 20V10l6 3v-3l6 3V4h5v16z",
    "file": "M6 3h8l4 4v14H6zM14 3v4h4M9 12h6M9 16h6",
    "globe": "M12 3a9 9 0 100 18 9 9 0 000-18zM3 12h18M12 3c-5 5-5 13 0 18 5-5 5-13 0-18",
    "government": "M3 9l9-5 9 5zM6 12v5M10 12v5M14 12v5M18 12v5M3 20h18",
    "idea": "M9 17v-2a6.5 6.5 0 116 0v2zM10 21h4",
    "join": "M9 4a3.5 3.5 0 1 0 0 7 3.5 3.5 0 0 0 0-7zM2.5 20c0-3.5 3-6 6.5-6s6.5 2.5 6.5 6M19 8v6M16 11h6",
    "learn": "M2 9l10-5 10 5-10 5zM6 11.5V16c3 3 9 3 12 0v-4.5M22 9v6",
    "mail": "M3 5h18v14H3zM3 7l9 6 9-6",
    "menu": "M4 7h16M4 12h16M4 17h16",
    "people": "M9 11a3.5 3.5 0 100-7 3.5 3.5 0 000 7zM2.5 20a6.5 6 0 0113 0M16 5a3 3 0 010 6M18 14.5q3.5 2 3.5 5.5",
    "phone": "M5 4h4l2 5-2.5 1.5a11 11 0 005 5L15 13l5 2v4l-2 1A15 15 0 014 6z",
    "pin": "M12 21s7-6 7-11a7 7 0 10-14 0c0 5 7 11 7 11zM12 7.5a2.5 2.5 0 100 5 2.5 2.5 0 000-5z",
    "search": "M11 4a7 7 0 1 0 0 14 7 7 0 0 0 0-14zM16 16l5 5",
    "shop": "M4 9l1.5-5h13L20 9a2.7 2.7 0 0 1-5.3 0 2.7 2.7 0 0 1-5.4 0A2.7 2.7 0 0 1 4 9zM5 12v8h14v-8M10 20v-5h4v5",
    "task": "M6 3h8l5 5v13H6zM14 3v5h5M9.5 14.5l2 2 4-4",
    "tool": "M14 4a5 5 0 0 0-4 7l-6 6 3 3 6-6a5 5 0 0 0 7-5l-3 2-3-3 2-4z",
    "verified": "M12 3l8 3v6c0 4.5-3.2 7.8-8 9-4.8-1.2-8-4.5-8-9V6zM8.5 12l2.5 2.5 4.5-5",
}


@cache
def icon(name: str) -> SafeString:
    """A decorative icon; the arrow points the way the text runs."""
    markup = '<svg class="icon icon--{}" viewBox="0 0 24 24" aria-hidden="true"><path d="{}"/></svg>'
    return format_html(markup, name, PATHS[name])
