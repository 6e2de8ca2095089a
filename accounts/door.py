"""The door for strangers: an address begins something, a code or link that was sent there proves it, then it is sent.

For rows of ``ContactProof``: an address → ``new_code()`` and a letter → ``prove()`` → the room's own service. What is
written before that is a ``ContactDraft``: see ``accounts.drafts``.
"""

from collections.abc import Callable, Iterable
from functools import wraps
from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect

from accounts.contact_codes import confirm_by_code, confirm_contact, refusal, was_right
from accounts.contact_forms import CodeForm, StartForm
from accounts.drafts import AlreadySent, mark_of, open_draft
from accounts.links import LinkRefusedError, refusal_page
from accounts.models import ContactDraft, ContactProof
from accounts.throttle import too_many

__all__ = ["CodeForm", "StartForm"]  # released names
PROVED, MOST_PROVED = "accounts.proved", 20  # in the session: what was proved in this browser


def prove(request: HttpRequest, proof: ContactProof, form: CodeForm, may: Callable[..., bool]) -> bool:
    """Whether the form brings the right code; else its field says what to do. ``may``: the room's throttle."""
    if not form.is_valid():
        return False
    is_allowed = may(request, "code")
    if is_allowed and confirm_by_code(proof, form.cleaned_data["code"]):
        remember(request, proof)
        return True
    proof.refresh_from_db()
    form.add_error("code", refusal(proof, is_allowed=is_allowed))
    return False


def send_again(
    request: HttpRequest, proof: ContactProof, may: Callable[..., bool], send: Callable[[], bool], address: str
) -> HttpResponse:
    """A new code, at most one a minute and ten a day for one address. ``address``: of the page that says so."""
    if not may(request, "begin", key=proof.contact):
        return too_many(request)
    page, sign, part = address.partition("#")
    return redirect(f"{page}?sent={'1' if send() else '0'}{sign}{part}")


def remember(request: HttpRequest, proof: ContactProof) -> None:
    """This browser proved the contact: it goes on where it was, and is shown what came of it."""
    proved = [key for key in request.session.get(PROVED, []) if key != key_of(proof)]
    request.session[PROVED] = [*proved, key_of(proof)][-MOST_PROVED:]


def is_remembered(request: HttpRequest, proof: ContactProof) -> bool:
    return key_of(proof) in request.session.get(PROVED, [])


def key_of(proof: ContactProof) -> str:
    """With its address: once that is changed, nothing is proved."""
    return f"{proof.pk}-{mark_of(proof.contact)}"


def may_open(request: HttpRequest, draft: ContactDraft, *, by_link: bool) -> bool:
    """Whether this browser may see the draft, or what came of it.

    Once its contact is proved, only who proved it may: whoever began a draft with somebody else's address never reads
    what that person typed, nor the tracking code. ``by_link``: the link was sent to the contact.
    """
    if by_link or not (draft.confirmed_at or draft.sent_at) or is_remembered(request, draft):
        return True
    return brings_code(request, draft)


def brings_code(request: HttpRequest, draft: ContactDraft) -> bool:
    """The button pressed twice: the first press proved the contact a moment ago, the second brings the same code."""
    data: Any = request.POST
    form = CodeForm(data)
    if not data.get("code") or not form.is_valid():
        return False
    code = form.cleaned_data["code"]
    return was_right(draft, code) or confirm_by_code(draft, code)


def with_draft(
    rows: QuerySet[Any],
    *,
    sent_page: Callable[[Any], HttpResponse],
    closed_page: Callable[[HttpRequest, Any], HttpResponse],
    may_open: Callable[..., bool] = may_open,
) -> Callable[[Callable[..., HttpResponse]], Callable[..., HttpResponse]]:
    """For a page behind the signed link of a draft, which it gets as ``request.draft``; ``request.is_proved`` by it.

    ``sent_page(draft)``: where one leads that was sent; ``closed_page(request, draft)``: what others are told.
    """

    def decorate(view: Callable[..., HttpResponse]) -> Callable[..., HttpResponse]:
        @wraps(view)
        def answer(request: Any, token: str, *args: Any, **kwargs: Any) -> HttpResponse:
            try:
                draft, is_proved = open_draft(rows, token, request)
            except LinkRefusedError as refused:
                return refusal_page(request, refused)
            if draft is None or not may_open(request, draft, by_link=is_proved):
                return closed_page(request, draft)
            if draft.sent_at:
                return sent_page(draft)
            request.draft, request.is_proved = draft, is_proved
            if request.method == "POST" and is_proved and not draft.confirmed_at and confirm_contact(draft):
                remember(request, draft)
            try:
                return view(request, token, *args, **kwargs)
            except AlreadySent as sent:
                return sent_page(sent.draft)

        return answer

    return decorate


def keep_uploads(uploads: Iterable[Any], keep: Callable[[Any], Any]) -> list[str]:
    """Keeps each file for itself; gives what is wrong with those that were refused."""
    refused = []
    for upload in uploads:
        try:
            keep(upload)
        except AlreadySent:
            raise
        except ValidationError as problem:
            refused += [f"{upload.name}: {words}" for words in problem.messages]
    return refused


def known(request: HttpRequest) -> dict[str, str]:
    """Who is signed in need not type who they are."""
    user = request.user
    return {"name": user.full_name, "contact": user.email or user.mobile} if user.is_authenticated else {}
