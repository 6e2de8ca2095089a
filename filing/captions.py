"""The captions of attachments."""

from typing import Any

from persian.private_numbers import find_private_numbers, mask_private_numbers, refuse_private_numbers


def get_public_caption(attachment: Any) -> str:
    """Return the caption of a row with ``file``, ``caption`` and ``is_public``, unless it is a private file's name.

    The name is the default caption, and a receipt is often named after its payee.
    """
    is_private_name = not attachment.is_public and attachment.caption == attachment.file.name
    return "" if is_private_name else mask_private_numbers(attachment.caption)


def refuse_new_number_in_caption(attachment: Any) -> None:
    """A file's name and a stored caption were not typed now. They pass, and ``get_public_caption`` masks them."""
    caption = attachment.caption
    is_doubtful = find_private_numbers(caption) and caption != attachment.file.name
    if is_doubtful and not type(attachment).objects.filter(pk=attachment.pk, caption=caption).exists():
        refuse_private_numbers(caption=caption)
