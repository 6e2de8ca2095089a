"""One document with every figure of a year and what each rests on; from it alone come page, files and API."""

from editions.domain.document.building import (
    SCHEMA,
    SCHEMA_2,
    SCHEMA_3,
    SCHEMA_4,
    SCHEMA_5,
    SCHEMA_6,
    SCHEMA_7,
    SCHEMA_8,
    SCHEMA_9,
    SCHEMA_10,
    SCHEMA_11,
    SCHEMA_12,
    SCHEMA_13,
    SCHEMA_14,
    SCHEMA_15,
    edition_document,
    work_document,
)
