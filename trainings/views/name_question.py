"""The answer to “This address belongs to NAME. Is that you?”, which ``trainings/name_question.html`` asks."""

from django.http import HttpRequest


def must_ask(request: HttpRequest, holder: str) -> bool:
    """A yes carries the name that was shown, so it does not count if the address has changed hands since."""
    return bool(holder) and request.POST.get("holder") != holder
