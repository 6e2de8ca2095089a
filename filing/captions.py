"""The captions of attachments."""

from typing import Any


def get_public_caption(attachment: Any) -> str:
    """Return the caption of a row with ``file``, ``caption`` and ``is_public``, unless it is a private file's name.

    The name is the default caption, and a receipt is often named after its payee.
    """
    is_private_name = not attachment.is_public and attachment.caption == attachment.file.name
    return "" if is_private_name else str(attachment.caption)
