"""Reproducible ZIP archives: the same contents give the same bytes on every machine."""

import datetime as dt
from io import BytesIO
from zipfile import ZIP_STORED, ZipFile, ZipInfo


def fixed_archive(content: bytes, moment: dt.datetime, compression: int = ZIP_STORED) -> bytes:
    """Rewrite a ZIP file with a fixed timestamp and, by default, no compression.

    Libraries write the current time, and compressed bytes vary between machines.
    """
    out = BytesIO()
    with ZipFile(BytesIO(content)) as archive, ZipFile(out, "w", compression) as fixed:
        for name in archive.namelist():
            part = ZipInfo(name, moment.timetuple()[:6])
            part.create_system = 3
            part.external_attr = 0o600 << 16
            part.compress_type = compression
            fixed.writestr(part, archive.read(name))
    return out.getvalue()
