"""Writing to the outbox."""

import datetime as dt
from dataclasses import dataclass
from inspect import isfunction

from django.conf import settings
from django.template.loader import render_to_string
from django.utils import timezone, translation
from django.utils.functional import Promise, SimpleLazyObject

from core import cluster_settings
from core.office import is_office
from post.models import Message, reference_to

LONGEST_SUBJECT = Message._meta.get_field("subject").max_length
CODES_LIVE = dt.timedelta(days=1)  # at most; a link that opens a door for longer can wait until the morning


@dataclass(frozen=True)
class Attachment:
    """A small text file that goes with a mail, such as a calendar entry."""

    name: str
    content_type: str
    content: str


def message(
    *,
    channel,
    to,
    subject,
    body,
    key,
    language="fa",
    attachment=None,
    secret_until=None,
    at_once=False,
    code="",
    stop_url="",
    kind=None,
    about=None,
    facts=None,
    owner=None,
    author=None,
    reply_to="",
):
    """A message that is not in the outbox yet; ``key`` says what it is about, once and for all.

    ``secret_until``: the text opens a door until then; staff never see it, and it is emptied once it was sent or void.
    An SMS waits for the day, unless it is a code or ``at_once``: an answer to somebody who just did something and looks
    at the telephone, or what the next morning would be too late for. ``code``: the text says this one-time code and
    nothing else of weight, so a provider of SMS may say it by a template of its own. ``stop_url``: one POST there ends
    letters of this kind; mail programs show a button for it.

    ``kind``: from ``post.kinds``; its check reads ``about`` (a row) and ``facts`` (IDs). ``owner``: the recipient's
    account, stored if ``to`` is one of its addresses. ``author``: the account or verified address of the person whose
    words or personal data it carries; erasing them blanks it. ``reply_to`` is ignored unless it is an email address.
    """
    made = Message(channel=channel, to=to, body=body, key=key, language=language, secret_until=secret_until)
    made.stop_url = str(stop_url)
    made.kind_name, made.about, made.facts = kind.name if kind else "", reference_to(about), facts
    made.owner = owner if owner is not None and to in (owner.email, owner.mobile) else None
    made.author, made.author_address = (None, author) if isinstance(author, str) else (author, "")
    made.reply_to = reply_to if channel == Message.Channel.MAIL and "@" in (reply_to or "") else ""
    is_code = secret_until is not None and secret_until <= timezone.now() + CODES_LIVE
    if code and channel == Message.Channel.SMS:
        made.kind, made.variables = "code", {"code": code}
    made.by_day = channel == Message.Channel.SMS and not is_code and not at_once
    made.subject = " ".join(subject.split())  # a newline in a firm's or course's name must not become a header
    if attachment:
        made.attachment_name, made.attachment_type = attachment.name, attachment.content_type
        made.attachment = attachment.content
    return made


def letter(to, template, context, *, subject, language=None, **content):
    """A message that is not in the outbox yet: a mail, or an SMS where the address is a number.

    ``to``: an address, or a recipient, whose ``language``, ``name`` and ``user`` are the defaults of ``language``, of
    ``person`` in the context and of ``owner``. Without any language the active one is used. Lazy texts and functions in
    the context are evaluated in that language, and a lazy ``subject`` takes its ``%(names)s`` from the context.

    ``template``: of the mail, such as ``members/email/review``; that of the SMS has ``_sms`` behind it. Both know the
    ``subject``, which an SMS has only in its text, ``is_office`` and the ``cluster``. Outside a request that is one
    query, so a batch passes its own. Other arguments as those of ``message``.
    """
    if not isinstance(to, str):
        context, content = {"person": to.name} | context, {"owner": to.user} | content
        to, language = to.address, language or to.language
    is_mail, language = "@" in to, language or translation.get_language()
    with translation.override(language):
        context = {name: value() if isfunction(value) else value for name, value in context.items()}
        if isinstance(subject, Promise) and "%(" in subject:
            subject %= context
        subject = str(subject)[:LONGEST_SUBJECT]
        defaults = {"subject": subject, "cluster": SimpleLazyObject(cluster_settings.cluster), "is_office": is_office()}
        body = render_to_string(f"{template}{'' if is_mail else '_sms'}.txt", defaults | context).strip()
        content |= {"subject": subject if is_mail else "", "body": with_office_note(body), "language": language}
        return message(channel="mail" if is_mail else "sms", to=to, **content)


def with_office_note(body: str) -> str:
    """Say where an office's links open. They stay, because an invitation can be used on that computer."""
    if not is_office() or f"{settings.SITE_URL}/" not in body:
        return body
    note = translation.gettext("The portal’s links open only on the secretariat’s computer.")
    return f"{body}\n\n{note}"


def send_letter(to, template, context, **content):
    """Put a ``letter()`` into the outbox, as ``send_later`` does."""
    return put(letter(to, template, context, **content))


def send_later(*, key, **content):
    """Put a message into the outbox, in the caller's transaction: it is sent only if its cause was written.

    The same ``key`` again is the same message: nothing is written, the first row is given back. Other arguments as
    those of ``message``.
    """
    return put(message(key=key, **content))


def put(made):
    """Put what ``message()`` made into the outbox; gives the row, the first one where the key stands there already."""
    fields = {field.name: getattr(made, field.name) for field in Message._meta.fields if not field.primary_key}
    return Message.objects.get_or_create(key=made.key, defaults=fields)[0]


def written(keys):
    """Those of the keys that the outbox holds, sent or not. One query."""
    return set(Message.objects.filter(key__in=list(keys)).values_list("key", flat=True))


def send_missing(messages):
    """Put many into the outbox at once; one whose key another worker wrote meanwhile is left out. One query."""
    Message.objects.bulk_create(messages, ignore_conflicts=True)
