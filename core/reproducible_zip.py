"""Reproducible ZIP archives: the same contents give the same bytes on every machine."""

import datetime as dt
from io import BytesIO
from zipfile import ZIP_STORED, ZipFile, ZipInfo


def fixed_archive(content: bytes, moment: dt.datetime, compression: int = ZIP_STORED) -> bytes:
    """Libraries write the clock into an archive, and every machine compresses its own way.

    So each part has this moment, and is stored as it is unless ``compression`` says otherwise.
    """
    out = BytesIO()
    with ZipFile(BytesIO(content)) as archive, ZipFile(out, "w", compression) as fixed:
        for name in archive.namelist():
            part = ZipInfo(name, moment.timetuple()[:6])
            part.create_system, part.external_attr, part.compress_type = 3, 0o600 << 16, compression
            fixed.writestr(part, archive.read(name))
    return out.getvalue()
