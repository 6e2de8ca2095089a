"""ZIP and OLE files cost no more than their size, whatever they state."""

import io
import struct
import tracemalloc
import zipfile

import pytest

from core import containers
from core.containers import BadOleError, list_ole, open_zip, read_ole, read_small_part
from tests.filing.office_files import old_office
from tests.support.costly_files import circular_tables, zipped


def opened(content):
    return open_zip(io.BytesIO(content))


def as_zip64(content):
    """The directory's length and place are only in the ZIP64 record."""
    body, end = content[:-22], content[-22:]
    parts, length, offset = struct.unpack("<10xH2L2x", end)
    record = struct.pack("<4sQ2H2L4Q", b"PK\x06\x06", 44, 45, 45, 0, 0, parts, parts, length, offset)
    locator = struct.pack("<4sLQL", b"PK\x06\x07", 0, len(body), 1)
    return body + record + locator + b"PK\x05\x06" + bytes(18)


@pytest.mark.parametrize("form", [bytes, as_zip64])
def test_sound_zip_opens(form):
    assert read_small_part(opened(form(zipped({"a": "text"}))), "a") == b"text"


@pytest.mark.parametrize("form", [bytes, as_zip64])
def test_long_directory_is_not_parsed(form):
    content = form(zipped({f"{number:0500}": "" for number in range(1100)}))

    with pytest.raises(zipfile.BadZipFile, match="too long"):
        opened(content)


def test_zip64_record_must_be_the_one_named():
    content = bytearray(as_zip64(zipped({"a": "text"})))
    content[-34] += 1  # the locator's offset

    with pytest.raises(zipfile.BadZipFile, match="no ZIP64"):
        opened(content)


@pytest.mark.parametrize("method", [zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA])
def test_other_compression_is_refused(method):
    with pytest.raises(zipfile.BadZipFile, match="method"):
        opened(zipped({"a": "text"}, method))


def test_large_part_is_refused():
    with pytest.raises(zipfile.BadZipFile, match="too large"):
        read_small_part(opened(zipped({"a": bytes(containers.MAX_SMALL_PART + 1)})), "a")


def test_understated_part_is_not_unpacked():
    content = bytearray(zipped({"a": bytes(30_000_000)}))
    struct.pack_into("<L", content, content.rfind(b"PK\x01\x02") + 24, 10)
    tracemalloc.start()
    try:
        with pytest.raises(zipfile.BadZipFile):
            read_small_part(opened(content), "a")
        peak = tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()

    assert peak < 10_000_000


def test_sound_ole_opens():
    content = old_office("Workbook", storages=["Macros"], content=b"x" * 50_000)

    assert list_ole(content) == {"Workbook", "Macros"}
    assert read_ole(content, "Workbook") == b"x" * 50_000


def test_stream_may_exceed_the_directory_limit(monkeypatch):
    monkeypatch.setattr(containers, "MAX_OLE_DIRECTORY", 2048)

    assert len(read_ole(old_office("Workbook", content=b"x" * 50_000), "Workbook")) == 50_000


def test_circular_tables_are_cut_short():
    with pytest.raises(BadOleError) as caught:
        list_ole(circular_tables(1000))

    assert str(caught.value.__cause__) == "read more than the file can need"


def test_long_ole_directory_is_refused(monkeypatch):
    monkeypatch.setattr(containers, "MAX_OLE_DIRECTORY", 512)

    with pytest.raises(BadOleError):
        list_ole(old_office("Workbook"))


def test_absurd_sector_size_is_refused():
    content = bytearray(old_office("Workbook"))
    content[30:32] = b"\xff\xff"

    with pytest.raises(BadOleError):
        list_ole(bytes(content))
