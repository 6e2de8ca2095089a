"""The fields of a firm by name, for code that handles them generically."""

from typing import Any

from members.models import Firm


def firm_field(name: str) -> Any:
    return Firm._meta.get_field(name)
