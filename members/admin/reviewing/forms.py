"""What a reviewer sends: what was checked, which look-alikes are other firms, the verdict with its letter."""

from django import forms
from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from core.forms.reasons import reason_field
from filing.versions import RowVersionField
from members.admin.staff.merge_forms import OTHER_CONSENTS, detail_fields, read_choices
from members.domain.checklist import CHECKS, OTHER_FIRM, RIGHT, SAME_FIRM, found
from members.domain.merging_details import merged_details
from members.domain.unverified import has_unverified_contact
from members.models import Firm, ReviewReason
from members.services.duplicates import TO_SETTLE
from members.services.membership import left_day
from members.services.review import can_be_asked
from persian.forms import JalaliDateField, NormalisedCharField
from persian.jalali import today
from post.outcome import NOT_SENT, if_sent_lazy

APPROVE, ASK, REJECT, JOIN, PASS_ON = "approve", "ask", "reject", "join", "pass_on"
VERDICTS = {
    PASS_ON: _("Checked, ready for approval"),
    APPROVE: pgettext_lazy("verdict on a firm", "Approve"),
    ASK: pgettext_lazy("verdict on a firm", "Request more information"),
    REJECT: pgettext_lazy("verdict on a firm", "Reject"),
    JOIN: pgettext_lazy("verdict on a firm", "Same firm"),
}
LEAVING_DATE_HINT = _(
    "From this day the firm does not count as a member, and owes no dues for later years. What it has paid for those "
    "becomes a refund due. A past date sends no notice of leaving."
)
REJOINING_DATE_HINT = _(
    "From this day the firm counts as a member again. Its dues and annual surveys follow this date."
)
SUSPENSION_DATE_HINT = _(
    "While it is suspended, the firm does not count as an active member. It is not charged for a year in which it was "
    "never active."
)
NO_LATE_NOTICE = _("A past date sends no message to the firm.")
UNVERIFIED_HINT = _("A rejection needs no message: this applicant’s contact is not verified, so it would not be sent.")
SHOWN_REASON = _("Reason (shown to the firm)")
FOUND = [(RIGHT, _("correct")), ("wrong", _("incorrect")), ("unreadable", _("unreadable"))]
OTHER = [(OTHER_FIRM, _("a different firm")), (SAME_FIRM, _("the same firm"))]
LABELS = {
    "identifier": _("Identifier"),
    "name": _("Registered name"),
    "place": _("Location and address"),
    "sections": _("Field of work"),
    "size": _("Size"),
    "representative": _("Representative"),
}


SHAPES = {"wrong": "bad", SAME_FIRM: "bad", REJECT: "bad", "unreadable": "no"}


def day_field(label, *hints):
    """The day on which a step happened; today if it is left blank."""
    help_text = format_lazy(" ".join(["{}"] * len(hints)), *hints)
    return JalaliDateField(label=label, help_text=help_text, required=False, initial=today)


class Segments(forms.RadioSelect):
    """A choice of few, side by side; what speaks against the firm has a colour and a shape of its own."""

    def create_option(self, name, value, *args, **kwargs):
        option = super().create_option(name, value, *args, **kwargs)
        option["attrs"]["class"] = SHAPES.get(value, "")
        return option


class ReviewForm(forms.Form):
    """``may_decide``: this reviewer may approve and reject, not only ask."""

    hides_optional = True

    verdict = forms.ChoiceField(
        label=pgettext_lazy("verdict on a firm", "Decision"),
        widget=Segments,
        error_messages={"required": _("Choose a decision.")},
    )
    reasons = forms.ModelMultipleChoiceField(
        queryset=ReviewReason.objects.none(),
        to_field_name="key",
        required=False,
        label=_("Standard reasons"),
        widget=forms.CheckboxSelectMultiple,
    )
    message = NormalisedCharField(
        label=_("Message to the firm"), max_length=2000, required=False,
        help_text=if_sent_lazy(_(
            "A greeting, subject and link to “My account” are added automatically. If left empty, the message is built "
            "from the ticked reasons."
        ), NOT_SENT),
        widget=forms.Textarea({"rows": 7, "class": "tall"}),
    )  # fmt: skip
    note = NormalisedCharField(label=_("Note for reviewers (not shown to the firm)"), max_length=2000, required=False)
    joined_on = JalaliDateField(
        label=_("Member since"),
        help_text=_("For an existing member, enter the date it joined. If left blank, it joins today."),
        required=False,
    )
    seen = RowVersionField()
    all_correct = forms.BooleanField(required=False, widget=forms.HiddenInput)

    def __init__(self, *args, firm, look_alikes, last=None, may_decide=False, **kwargs):
        super().__init__(*args, **kwargs)
        self.firm, self.look_alikes = firm, look_alikes
        standing = [other for other in look_alikes if other.state in TO_SETTLE]
        checked = last.checklist if last else []
        self.add_choices("check", CHECKS, FOUND, found(checked, "check"))
        codes = [other.tracking_code for other in look_alikes]
        self.add_choices("look_alike", codes, OTHER, found(checked, "look_alike"))
        self.has_doubts = any(answer != RIGHT for answer in found(checked, "check").values())
        self.is_clean = not standing and not self.has_doubts
        self.joinable = standing if may_decide and firm.state == Firm.State.APPLIED else []
        for other in self.joinable:
            fields = detail_fields(other, firm, prefers_duplicate=other.state == Firm.State.LEFT)
            self.fields.update({f"{other.tracking_code}-{key}": field for key, field in fields.items()})
        self.fields["reasons"].queryset = ReviewReason.objects.filter(is_in_use=True)
        offered = {ASK, PASS_ON}
        if may_decide:
            offered = {ASK, APPROVE, REJECT} | ({JOIN} if standing else set())
        self.is_unverified = has_unverified_contact(firm)
        if self.is_unverified:
            self.fields["message"].help_text = UNVERIFIED_HINT
        self.is_reachable = can_be_asked(firm)
        if not self.is_reachable:
            offered.remove(ASK)
        self.fields["verdict"].choices = [pair for pair in VERDICTS.items() if pair[0] in offered]
        self.initial |= {"seen": firm.row_version, "joined_on": firm.active_since}
        if left_day(firm):
            self.fields["joined_on"] = day_field(_("rejoined on"), REJOINING_DATE_HINT)
            del self.initial["joined_on"]
        if not may_decide:
            del self.fields["joined_on"]

    def add_choices(self, kind, names, choices, known):
        for name in names:
            self.fields[f"{kind}-{name}"] = forms.ChoiceField(choices=choices, required=False, widget=Segments)
            self.initial[f"{kind}-{name}"] = known.get(name, "")

    def details(self, other):
        """The choices between the application and that record, by their keys in a merge."""
        prefix = f"{other.tracking_code}-"
        return {name.removeprefix(prefix): self[name] for name in self.fields if name.startswith(prefix)}

    def merge_with(self, other):
        """Return the details that “Same firm” would give that record, with the choices that are selected."""
        choices = read_choices(self.details(other).items())
        return merged_details(other, self.firm, choices, prefers_duplicate=other.state == Firm.State.LEFT)

    def checklist(self):
        """What was found, as the review row keeps it."""
        return [
            {kind: name.removeprefix(f"{kind}-"), "found": value}
            for kind in ("check", "look_alike")
            for name, value in self.cleaned_data.items()
            if name.startswith(f"{kind}-") and value
        ]

    def letter(self, typed, reasons):
        """What was typed, with the texts of the reasons that do not stand in it yet, in the firm's language."""
        texts = [reason.text_in(self.firm.language) for reason in reasons]
        return "\n".join([part for part in [typed, *(text for text in texts if text not in typed)] if part])

    def clean(self):
        """A letter that nobody wrote is made of the reasons."""
        data = super().clean()
        if not data.get("message") and data.get("verdict") in (ASK, REJECT):
            data["message"] = self.letter("", data.get("reasons") or [])
        if self.data.get("act") == "confirm" and data.get("verdict") in (ASK, REJECT):
            self.add_error("verdict", _("You chose a different decision. Change it, or send it with the button below."))
        if data.get("all_correct") and data.get("verdict") in (APPROVE, PASS_ON, JOIN):
            data |= {f"check-{check}": data.get(f"check-{check}") or RIGHT for check in CHECKS}
        if data.get("verdict") == JOIN:
            self.find_same(data)
        return data

    def find_same(self, data):
        """``other``: the one look-alike that was marked as the same firm."""
        same = [row for row in self.look_alikes if data.get(f"look_alike-{row.tracking_code}") == SAME_FIRM]
        same = [row for row in same if row.state in TO_SETTLE]
        if len(same) == 1:
            data["other"] = same[0]
            self.require_shown_consents(same[0])
        else:
            self.add_error("verdict", _("Mark exactly one possible duplicate as “the same firm”."))

    def require_shown_consents(self, other):
        shown = self.data.get(f"consents-{other.tracking_code}", "")
        if other in self.joinable and shown != self.merge_with(other).consent_changes:
            self.add_error(None, OTHER_CONSENTS)


class LeavingForm(forms.Form):
    hides_optional = True

    left_on = day_field(_("left on"), LEAVING_DATE_HINT)
    reason = reason_field(SHOWN_REASON, max_length=2000)


class RejoiningForm(forms.Form):
    hides_optional = ("joined_on",)

    joined_on = day_field(_("rejoined on"), REJOINING_DATE_HINT, NO_LATE_NOTICE)
    reason = reason_field(SHOWN_REASON, max_length=2000, required=False)


class SuspensionForm(forms.Form):
    hides_optional = True

    suspended_on = day_field(_("Suspended on"), SUSPENSION_DATE_HINT, NO_LATE_NOTICE)
    reason = reason_field(SHOWN_REASON, max_length=2000)


class LiftingForm(forms.Form):
    hides_optional = True

    lifted_on = day_field(_("Suspension lifted on"), NO_LATE_NOTICE)
    reason = reason_field(SHOWN_REASON, max_length=2000)


STANDING_FORMS = {"suspend": SuspensionForm, "resume": LiftingForm, "leave": LeavingForm, "rejoin": RejoiningForm}
