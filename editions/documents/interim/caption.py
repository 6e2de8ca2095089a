"""The text to send with the status report's picture."""

from django.utils.translation import get_language

from editions.documents.interim import period_words
from editions.documents.interim.period import Period
from editions.documents.interim.reading import Document
from editions.documents.outputs.reader import Reader


def caption(document: Document) -> str:
    """Plain text in the active language."""
    reader = Reader(document, get_language())
    period = Period(document)
    cluster = reader.text(document["cluster"] and document["cluster"]["name"])
    lines = [
        cluster,
        period_words.title(reader, period),
        *period_words.summary(reader, period),
        period_words.sample_words(document),
        period_words.prepared_on(reader),
    ]
    return "\n".join(filter(None, lines))
