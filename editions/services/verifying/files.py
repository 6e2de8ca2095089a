"""An edition's files: all there, of the bytes and the hashes that were kept at freezing."""

from editions.documents.outputs.making import expected_files
from editions.domain.book import files_digest
from editions.models import EditionFile
from editions.services.verifying.rows import frozen_words
from filing.content import sha256_of


def file_faults(edition, said):
    """Every output is there and has its bytes; one of the same size and time is not enough.

    Rows and bytes may have been exchanged together: the book's line about the freezing has the last word.
    """
    rows = {(row.kind, row.language): row for row in EditionFile.objects.filter(edition=edition).select_related("file")}
    if {words.files for words in frozen_words(said)} != {files_digest(rows.values())}:
        yield ("the hashes of its files do not match the audit log")
    snapshot = rows.get((EditionFile.Kind.JSON, ""))
    if snapshot and snapshot.sha256 != edition.sha256:
        yield (
            f"the JSON file does not match its document: its SHA-256 is {snapshot.sha256}, the document's is "
            f"{edition.sha256}"
        )
    for kind, language in expected_files():
        row = rows.pop((kind, language), None)
        name = f"{kind} {language}".strip()
        if row is None:
            yield f"the file {name} is missing"
        elif row.sha256 != row.file.sha256:
            yield f"the file {name} was replaced: expected {row.sha256}, found {row.file.sha256}"
        else:
            yield from bytes_faults(name, row.file)
    yield from ((f"the file {kind} {language} is not an expected output") for kind, language in rows)


def bytes_faults(name, file):
    try:
        hashed = sha256_of(file.path)
    except FileNotFoundError:
        yield (f"the content of the file {name} is missing: {file.path}")
        return
    if hashed != file.sha256:
        yield (f"the file {name} was changed: its SHA-256 is {hashed}, but {file.sha256} was recorded")
