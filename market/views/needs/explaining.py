"""Forms and page context for questions, answers and addenda."""

from typing import Any

from django import forms
from django.db.models import Q
from django.http import HttpRequest
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.views.guards.throttle import Throttle
from market.models import Need, NeedQuestion
from persian.forms import NormalisedCharField

# Each action sends a message, possibly to many firms.
throttle = Throttle("needs", {"ask": "5/10m/key,20/d/key", "add": "5/10m/key,10/d/key"})


class QuestionForm(forms.Form):
    use_required_attribute = False

    text = NormalisedCharField(
        label=gettext_lazy("your question"),
        help_text=gettext_lazy(
            "Your question is published with its answer, but without your firm’s name, so do not include the name here."
        ),
        max_length=1000,
        widget=forms.Textarea({"rows": 3}),
    )


class ReplyForm(forms.Form):
    """The answer to the question of this key."""

    use_required_attribute = False

    text = NormalisedCharField(
        label=gettext_lazy("your answer"),
        help_text=gettext_lazy("Your answer is public, and can then be corrected only by an addendum."),
        max_length=2000,
        widget=forms.Textarea({"rows": 3}),
    )
    question = forms.IntegerField(min_value=1, widget=forms.HiddenInput)

    def __init__(self, data: Any = None, *, asked: int) -> None:
        """Several of these forms share one page. ``asked``: the key of the question."""
        super().__init__(data, auto_id=f"id_reply{asked}_%s", initial={"question": asked})
        self.asked = asked


def is_too_often(request: HttpRequest, form: forms.Form, action: str, key: str) -> bool:
    """Whether a valid form exceeds the rate limit; if so, adds an error."""
    if not form.is_valid() or throttle.may(request, action, key=key):
        return False
    form.add_error(None, _("You have sent several messages in a short time. Wait a few minutes and try again."))
    return True


def said_of(need: Need, questions: Any) -> dict[str, Any]:
    """Context with the request's addenda and the given questions. Two queries."""
    return {"addenda": list(need.addenda.all()), "questions": list(questions)}


def replies(need: Need, refused: ReplyForm | None = None) -> list[tuple[NeedQuestion, ReplyForm]]:
    """Unanswered questions with their reply forms, oldest first. One query.

    The ``refused`` form is shown with its input, even if its question has since been answered.
    """
    key = refused.asked if refused else 0
    shown = Q(answered_at__isnull=True) | Q(pk=key) if need.is_open else Q(pk=key)
    return [
        (row, refused if refused and row.pk == key else ReplyForm(asked=row.pk)) for row in need.questions.filter(shown)
    ]
