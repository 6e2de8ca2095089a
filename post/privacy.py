"""What staff may see of a message. Of a private one that is its delivery state, and nothing that identifies anybody."""

import re

from post.gateways.responses import in_words_of_the_reader, own_sentence
from post.models import Message
from post.redaction import hide_links

ERROR_NAME = re.compile(r"(limit of the provider: |not the recipient's fault: )?[A-Za-z]+(?=:|$)")
SMTP_STATUS = re.compile(r"\(([245]\d\d), |^Returned: ([245]\.\d{1,3}\.\d{1,3});")


def error_for_staff(message: Message) -> str:
    """Mail servers and gateways repeat the address or text they refused, so a private message shows type and status."""
    error = message.last_error
    if message.is_staff_readable or own_sentence(error):
        return hide_links(in_words_of_the_reader(error))
    name = ERROR_NAME.match(error)
    status = SMTP_STATUS.search(error)
    return " ".join(filter(None, [name and name[0], status and (status[1] or status[2])]))
