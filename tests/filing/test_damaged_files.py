"""However an attachment or a picture is damaged, it is stored or refused."""

import io
import zipfile

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from PIL import Image

from filing.public_images import store_image
from filing.uploads import store_file
from tests.filing.office_files import old_office, open_document, open_xml
from tests.support.costly_files import damaged_copies, noise, unzipped, zipped
from tests.support.images import image
from tests.support.papers import PDF

pytestmark = [pytest.mark.django_db, pytest.mark.filterwarnings("ignore::UserWarning:PIL")]
SEEDS = [0, *(pytest.param(seed, marks=pytest.mark.long) for seed in range(1, 4))]
COPIES = 150


def picture(kind, mode="RGB", **options):
    exif = Image.Exif()
    exif[0x0112] = 6  # turned
    out = io.BytesIO()
    Image.frombytes("L", (16, 12), noise(192)).convert(mode).save(out, kind, exif=exif, **options)
    return out.getvalue()


PICTURES = {
    "a.jpg": picture("JPEG"),
    "progressive.jpg": picture("JPEG", progressive=True),
    "a.png": picture("PNG"),
    "palette.png": picture("PNG", "P", transparency=0),
}
FILES = PICTURES | {
    "a.pdf": PDF,
    "a.rtf": b"{\\rtf1 text}",
    "a.docx": open_xml("word/document.xml"),
    "lzma.docx": zipped(unzipped(open_xml("word/document.xml")), zipfile.ZIP_LZMA),
    "a.odt": open_document(),
    "a.doc": old_office("WordDocument"),
    "a.csv": "نام,شهر\nکارون,اهواز\n".encode(),
    "a.txt": "نام و شهر".encode("utf-16"),
}


def count_refusals(store, name, seed):
    refusals = 0
    for content in damaged_copies(FILES[name], seed, COPIES):
        try:
            store(SimpleUploadedFile(name, content))
        except ValidationError:
            refusals += 1
    return refusals


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("name", FILES)
def test_attachment_is_stored_or_refused(name, seed):
    assert count_refusals(lambda upload: store_file(upload, by=None), name, seed) > 0


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("name", PICTURES)
def test_public_image_is_stored_or_refused(name, seed):
    assert count_refusals(lambda upload: store_image(upload, by=None, longest_side=8), name, seed) > 0


@pytest.mark.parametrize("kind", ["JPEG", "PNG"])
@pytest.mark.parametrize(("size", "scaled"), [((300, 2), (8, 1)), ((2, 300), (1, 8))])
def test_thin_image_keeps_one_pixel(media, kind, size, scaled):
    stored = store_image(image(size, kind), by=None, longest_side=8)

    with Image.open(media / stored.path) as found:
        assert found.size == scaled
