"""Reading comments for those who may see them all."""

from collections.abc import Iterable

from council.models import Comment
from council.registries import subjects


def with_current_topics(comments: Iterable[Comment]) -> list[Comment]:
    """The comments, with their plans named as they are today. A deleted plan keeps its stored name. One query."""
    rows = list(comments)
    topics = subjects.find_topics({row.topic for row in rows if row.topic and not row.remark_id})
    for row in rows:
        if row.topic in topics and not row.remark_id:
            row.set_topic(topics[row.topic])
    return rows
