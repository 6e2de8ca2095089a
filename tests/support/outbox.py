"""Reading queued messages."""

import re

from post.models import Message


def last_message():
    return Message.objects.order_by("-pk").first()


def code_in(message):
    return re.search(r"[0-9۰-۹]{6}", message.body)[0]
