"""The sample's notices: news, an offer, gatherings and calls to buy together, with their answers."""

from typing import Any

from django.utils import timezone

from core.data_files import files
from core.data_files.files import noon, offset
from council.models import Section
from filing.services import record_change
from members.models import Firm, Network
from notices.models import Notice, NoticeReply
from post.models import Message

REPLY = {"firm": files.text} | files.columns(NoticeReply, "people? names? came? amount?") | {"comes?": files.flag}
NOTICE = files.columns(
    Notice,
    "title title_en? text text_en? website? place? place_en? starts_at? ends_at? others_came? unit? bought? price?",
) | {
    "by": files.text,
    "institution?": files.text,
    "from_network?": files.text,
    "from_firm?": files.text,
    "to_network?": files.text,
    "bought_in?": offset,
    "section?": files.whole,
    "sent_on?": files.day,
    "sent_in?": offset,
    "held_on?": files.day,
    "held_in?": offset,
    "last_day_on?": files.day,
    "last_day_in?": offset,
    "replies?": [REPLY],
}
SCHEMAS = {"reported": {}, "sample": {"notice?": [NOTICE]}}


def load(data: Any, *, context: Any) -> None:
    """Write the notices of the files, without sending messages. Raises DataFileError."""
    if not context.is_sample:
        return
    firms = {firm.slug: firm for firm in Firm.objects.filter(is_sample=True)}
    networks = {network.key: network for network in Network.objects.all()}
    sections = {section.order: section for section in Section.objects.all()}
    for place, row in files.rows_of(data, "notice"):
        by = context.account(place.at("by"), row["by"])
        sent_at = noon(place.day(row, "sent"))
        notice = files.made(
            Notice,
            row,
            by=by,
            institution=context.institution(place.at("institution"), row["institution"])
            if "institution" in row
            else None,
            from_network=place.find(row, "from_network", networks) if "from_network" in row else None,
            from_firm=place.find(row, "from_firm", firms) if "from_firm" in row else None,
            to_network=place.find(row, "to_network", networks) if "to_network" in row else None,
            bought_on=place.day(row, "bought") if "bought_in" in row else None,
            section=place.find(row, "section", sections) if "section" in row else None,
            held_on=place.day(row, "held") if {"held_on", "held_in"} & set(row) else None,
            last_day=place.day(row, "last_day") if {"last_day_on", "last_day_in"} & set(row) else None,
            sent_at=sent_at,
            changed_at=sent_at,
            told_at=timezone.now(),  # a sample writes to nobody
            is_sample=True,
        )
        context.save(place, notice)
        record_change(notice, by=by, old="", new=notice.state, at=sent_at)
        load_replies(place, row, notice, firms, context)


def load_replies(place: Any, row: Any, notice: Notice, firms: dict[str, Firm], context: Any) -> None:
    for at, given in place.each(row, "replies"):
        is_coming = given.get("comes", True)
        reply = files.made(
            NoticeReply,
            given,
            notice=notice,
            firm=at.find(given, "firm", firms),
            is_coming=is_coming,
            answered_at=notice.sent_at,
        )
        context.save(at, reply)


def remove_sample() -> list[int]:
    """Delete the sample's notices and whatever its firms answered; they have no files."""
    notices = Notice.objects.filter(is_sample=True)
    for pk in notices.values_list("pk", flat=True):
        Message.objects.filter(key__regex=rf"^notice-[a-z]+/{pk}/").delete()
    notices.delete()
    NoticeReply.objects.filter(firm__is_sample=True).delete()
    return []
