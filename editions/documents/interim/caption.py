"""The text to send with the status report's picture."""

from editions.documents.interim.files import state_data
from editions.documents.interim.reading import Document


def caption(document: Document) -> str:
    data = state_data(document)
    return "\n".join([data["title"], *data["headline"]])
