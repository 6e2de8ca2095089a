"""Which annual reports keep the typography of their release."""

from contextlib import AbstractContextManager
from typing import Any

from documents.typography import legacy_typography
from editions.domain.labels import is_before_schema_12


def report_typography(document: dict[str, Any]) -> AbstractContextManager[None]:
    return legacy_typography(when=is_before_schema_12(document))
