"""Compare people's names."""

from persian.text import search_key


def is_same_name(first: str, second: str) -> bool:
    """Ignores case, spacing, and Arabic forms of Persian letters."""
    return search_key(first).replace(" ", "") == search_key(second).replace(" ", "")
