"""What a firm's page of a need shows of joint answers: its own partners, and the answers of others that it is in."""

from collections.abc import Iterable
from decimal import Decimal
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy

from actionplans.desks.forms import PercentField
from actionplans.forms import FigureInput
from market.models import AnswerPartner, Need, NeedAnswer
from market.models.need import WHOLE
from market.services.answers import stands_with_buyer
from members.models import Firm
from members.neighbours import neighbours_of
from persian.forms import NormalisedCharField


class PartnerForm(forms.Form):
    """One firm of the leader's networks, with its part. A firm that is asked already gets its new share."""

    use_required_attribute = False

    firm = forms.ModelChoiceField(label=gettext_lazy("Firm in your network"), queryset=Firm.objects.none())
    share = PercentField(
        label=gettext_lazy("Partner’s share (percent)"),
        help_text=gettext_lazy("Your own firm takes the remainder, up to a total of 100."),
        widget=FigureInput,
    )
    task = NormalisedCharField(label=gettext_lazy("Partner’s part of the work"), max_length=300)

    def __init__(self, *args: Any, leader: Firm, **kwargs: Any) -> None:
        super().__init__(*args, **{"auto_id": "id_partner_%s"} | kwargs)
        choice: Any = self.fields["firm"]
        choice.queryset = neighbours_of(leader)


def may_join(firm: Firm, answer: NeedAnswer | None, *, is_open: bool) -> bool:
    """Whether there is anybody to ask: in a network with the firm, once its answer is sent. At most one query."""
    is_sent = answer is None or answer.state == NeedAnswer.State.SUBMITTED
    return is_open and is_sent and neighbours_of(firm).exists()


def partners_of(answer: NeedAnswer, firm: Firm, form: PartnerForm | None) -> dict[str, Any]:
    """The partners of the firm's own answer, and the form that asks one. One query."""
    partners = list(answer.partners.select_related("firm"))
    return {
        "partners": partners,
        "own_share": WHOLE - sum((row.share for row in partners), Decimal()),
        "waits": any(row.confirmed_at is None for row in partners),
        "partner_form": form or PartnerForm(leader=firm),
    }


def asked_in(need: Need, firm: Firm) -> list[AnswerPartner]:
    """The answers of others that this firm stands behind, or is asked to join. One query."""
    rows = AnswerPartner.objects.filter(firm=firm, answer__need=need).exclude(answer__state="withdrawn")
    return list(rows.select_related("firm", "answer__firm", "answer__file", "answer__need"))


def readable(rows: Iterable[AnswerPartner], need: Need, user: Any = None) -> list[AnswerPartner]:
    """Give each row ``may_read``: its text and price are for who confirmed, and for who may still say yes.

    A firm that stands behind another answer reads no rival's; nor does one that is no active member, nor a
    ``user`` who acts for the buyer. At most two queries.
    """
    found: list[Any] = list(rows)
    is_free = need.is_open and any(row.confirmed_at is None for row in found)
    is_with_buyer = bool(is_free and user and stands_with_buyer(need, user))
    is_free = is_free and not is_with_buyer and found[0].firm.state == Firm.State.ACTIVE
    if is_free:
        is_free = not NeedAnswer.objects.standing().behind([found[0].firm_id]).filter(need=need).exists()
    for row in found:
        row.may_read, row.is_with_buyer = bool(row.confirmed_at or is_free), is_with_buyer
    return found
