"""HTTP responses for document downloads."""

from django.http import HttpResponse

from filing.file_types import DOCX


def word_response(content: bytes, name: str) -> HttpResponse:
    """A Word file as a download; ``name`` without its extension."""
    response = HttpResponse(content, content_type=DOCX)
    response.headers["Content-Disposition"] = f'attachment; filename="{name}.docx"'
    return response


def pdf_response(content: bytes, name: str) -> HttpResponse:
    """A PDF that the browser shows; ``name`` without its extension."""
    response = HttpResponse(content, content_type="application/pdf")
    response.headers["Content-Disposition"] = f'inline; filename="{name}.pdf"'
    return response
