"""Joint bid context for a firm's request page: its partners and its invitations."""

from collections.abc import Iterable
from decimal import Decimal
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy

from accounts.models import User
from actionplans.forms import FigureInput
from market.models import AnswerPartner, Need, NeedAnswer
from market.models.need import WHOLE
from market.services.answers import stands_with_buyer
from members.domain.neighbours import neighbours_of
from members.models import Firm
from persian.figure_fields import PercentField
from persian.forms import NormalisedCharField


class PartnerForm(forms.Form):
    """Invite a firm of the leader's networks, or change an invited firm's share."""

    use_required_attribute = False

    firm = forms.ModelChoiceField(label=gettext_lazy("Firm in your network"), queryset=Firm.objects.none())
    share = PercentField(
        label=gettext_lazy("Partner’s share (percent)"),
        help_text=gettext_lazy("Your own firm takes the remainder, up to a total of 100."),
        widget=FigureInput,
    )
    task = NormalisedCharField(label=gettext_lazy("Partner’s part of the work"), max_length=300)

    def __init__(self, *args: Any, leader: Firm, **kwargs: Any) -> None:
        kwargs.setdefault("auto_id", "id_partner_%s")
        super().__init__(*args, **kwargs)
        choice: Any = self.fields["firm"]
        choice.queryset = neighbours_of(leader)


def may_join(firm: Firm, answer: NeedAnswer | None, *, is_open: bool) -> bool:
    """Whether the request is open, any bid is submitted, and the firm has possible partners. At most one query."""
    is_sent = answer is None or answer.state == NeedAnswer.State.SUBMITTED
    return is_open and is_sent and neighbours_of(firm).exists()


def partners_of(answer: NeedAnswer, firm: Firm, form: PartnerForm | None) -> dict[str, Any]:
    """The bid's partners and the invitation form. One query."""
    partners = list(answer.partners.select_related("firm"))
    return {
        "partners": partners,
        "own_share": WHOLE - sum((row.share for row in partners), Decimal()),
        "waits": any(row.confirmed_at is None for row in partners),
        "partner_form": form or PartnerForm(leader=firm),
    }


def asked_in(need: Need, firm: Firm) -> list[AnswerPartner]:
    """Other firms' bids that this firm has joined or is invited to. One query."""
    rows = AnswerPartner.objects.filter(firm=firm, answer__need=need).exclude(answer__state="withdrawn")
    return list(rows.select_related("firm", "answer__firm", "answer__file", "answer__need"))


def readable(rows: Iterable[AnswerPartner], need: Need, user: User | None = None) -> list[AnswerPartner]:
    """Set ``may_read`` on each row: confirmed partners and those who can still accept see the text and price.

    A firm in a rival bid does not, nor an inactive member, nor a ``user`` who acts for the buyer. At most two queries.
    """
    found: list[Any] = list(rows)
    is_free = need.is_open and any(row.confirmed_at is None for row in found)
    is_with_buyer = bool(is_free and user and stands_with_buyer(need, user))
    is_free = is_free and not is_with_buyer and found[0].firm.state == Firm.State.ACTIVE
    if is_free:
        is_free = not NeedAnswer.objects.standing().behind([found[0].firm_id]).filter(need=need).exists()
    for row in found:
        row.may_read = bool(row.confirmed_at or is_free)
        row.is_with_buyer = is_with_buyer
    return found
