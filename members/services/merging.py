"""Two records of one firm become one. The old record remains as a pointer, so that its address redirects."""

import hashlib
from collections.abc import Mapping

from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.utils import translation
from django.utils.translation import gettext as _

from accounts.models import User
from filing.services import record_change
from members.domain.merging_details import PRECEDENCE, merged_details, merged_joining_date, merged_state
from members.models import Firm, FirmReturn, FirmReview, MembershipGap, ReturnRound
from members.models.firm import NO_MOBILE
from members.registries import merging as rules
from members.services.directory import publish_firms
from members.services.membership import gaps_between, periods_of
from members.services.paused_invitations import end_paused_invitations
from members.services.review import refuse_own, same_identifier, told
from persian.contacts import mobile_of
from post.models import Message

State = Firm.State
SAME_MESSAGE = ("to", "kind_name", "about")


@transaction.atomic
def merge_firms(
    *, keep: Firm, duplicate: Firm, by: User, choices: Mapping[str, str] | None = None, seen: str | None = None
) -> FirmReview:
    """Move everything of ``duplicate`` to ``keep``, whose people are notified. It cannot be undone.

    ``choices``: by a conflict's key, the id of the row to retain; by a detail's key, the side to take. ``seen``: the
    ``stamp_of()`` that the preview showed. Raises ValidationError.
    """
    keep, duplicate = lock_pair(keep, duplicate)
    require_mergeable(keep, duplicate, by)
    if seen is not None and seen != stamp_of(keep, duplicate):
        raise ValidationError(_("One of the records has changed. Check the preview again."), code="changed")
    step = merge_records(keep, duplicate, by=by, choices=choices or {})
    publish_firms([keep, duplicate])
    told(step)
    return step


def lock_pair(one: Firm, other: Firm) -> tuple[Firm, Firm]:
    """Surveys first and then the firms, in the order in which a response locks them."""
    if FirmReturn.objects.filter(firm__in=[one, other]).exists():
        list(ReturnRound.objects.select_for_update(of=("self",)).order_by("year__year"))
    pair = Firm.objects.select_for_update(of=("self",)).filter(pk__in=[one.pk, other.pk]).order_by("pk")
    locked = {firm.pk: firm for firm in pair}
    return locked[one.pk], locked[other.pk]


def require_mergeable(keep: Firm, duplicate: Firm, by: User) -> None:
    if keep.pk == duplicate.pk:
        raise ValidationError(_("Choose two different records."), code="same")
    if not {keep.state, duplicate.state} <= set(PRECEDENCE):
        raise ValidationError(_("One of these records has already been merged."), code="wrong_state")
    if keep.is_sample != duplicate.is_sample:
        raise ValidationError(_("A sample record cannot be merged with a real one."), code="sample")
    refuse_own(keep, by)
    refuse_own(duplicate, by)


def conflicts_of(keep: Firm, duplicate: Firm) -> list[rules.Conflict]:
    """Those that staff may know of."""
    merge = rules.Merge(keep, duplicate)
    return [one for relation, _rule in rules.moving() for one in relation.conflicts(merge) if one.subject]


def stamp_of(keep: Firm, duplicate: Firm) -> str:
    """Changes with anything that the preview asks about."""
    facts = [(firm.pk, firm.row_version) for firm in (keep, duplicate)]
    asked = [(one.key, [one.rule.version(row) for row in one.rows]) for one in conflicts_of(keep, duplicate)]
    return hashlib.sha256(repr((facts, sorted(asked))).encode()).hexdigest()[:16]


def merge_records(
    keep: Firm, duplicate: Firm, *, by: User, choices: Mapping[str, str], prefers_duplicate: bool = False
) -> FirmReview:
    """The merge of two locked records, without publishing them or telling anybody.

    ``prefers_duplicate``: its details and consents are the newer ones.
    """
    require_mergeable(keep, duplicate, by)
    details = merged_details(keep, duplicate, choices, prefers_duplicate=prefers_duplicate)
    is_unreachable = details.values["legal_kind"] == Firm.LegalKind.PRODUCER and not mobile_of(
        details.values["contact_phone"]
    )
    if is_unreachable and (keep.contact_mobile or duplicate.contact_mobile):
        raise ValidationError(NO_MOBILE, code="no_mobile")
    former_states = keep.state, duplicate.state
    _join_memberships(keep, duplicate)
    _retire(duplicate, keep)
    for name, value in details.values.items():
        setattr(keep, name, value)
    keep.set_match_keys()
    keep.row_version += 1
    try:
        with transaction.atomic():
            keep.save()
    except IntegrityError as error:
        raise same_identifier() from error
    for name, rows in details.lists.items():
        getattr(keep, name).set(rows)
    rules.move_all(rules.Merge(keep, duplicate, by), choices)
    end_paused_invitations(keep)
    _readdress_messages(keep, duplicate)
    record_change(duplicate, by=by, old=former_states[1], new=State.MERGED, why=keep.tracking_code)
    record_change(keep, by=by, old="", new="duplicate merged", why=duplicate.tracking_code)
    if keep.state != former_states[0]:
        record_change(keep, by=by, old=former_states[0], new=keep.state)
    with translation.override(keep.language):
        message = _("The record %(code)s is now part of this one.") % {"code": duplicate.tracking_code}
    step: FirmReview = FirmReview.objects.create(
        firm=keep, round=keep.round, act=FirmReview.Act.MERGED, by=by, reasons=[keep.state], message=message
    )
    return step


def _join_memberships(keep: Firm, duplicate: Firm) -> None:
    """The firm was a member whenever either record was."""
    both = (keep, duplicate)
    periods = [period for firm in both for period in periods_of(firm)]
    gaps = gaps_between(periods)
    MembershipGap.objects.filter(firm__in=both).delete()
    MembershipGap.objects.bulk_create(MembershipGap(firm=keep, left_on=left, rejoined_on=back) for left, back in gaps)
    state = merged_state(keep, duplicate)
    if state != keep.state:
        keep.state = state
        keep.applied_at = duplicate.applied_at
    keep.active_since = merged_joining_date(keep, duplicate)
    keep.confirmed_until = max(filter(None, [firm.confirmed_until for firm in both]), default=None)
    keep.left_on = None if state in Firm.MEMBER_STATES else max((end for _start, end in periods), default=None)
    keep.rejoined_on = gaps[-1][1] if gaps else None


def _retire(duplicate: Firm, keep: Firm) -> None:
    """Without ``active_since``, a survey response that stays with it counts nowhere."""
    duplicate.state = State.MERGED
    duplicate.merged_into = keep
    duplicate.is_listed = False
    duplicate.active_since = duplicate.left_on = duplicate.rejoined_on = duplicate.confirmed_until = None
    duplicate.row_version += 1
    duplicate.save()


def _readdress_messages(keep: Firm, duplicate: Firm) -> None:
    """Transfer the old record's messages, so that their recipients get updates but no duplicates."""
    own = set(Message.objects.filter(facts__firm=keep.pk, state=Message.State.WAITING).values_list(*SAME_MESSAGE))
    rows = list(Message.objects.filter(facts__firm=duplicate.pk).only("facts", *SAME_MESSAGE))
    repeated = [row.pk for row in rows if tuple(getattr(row, name) for name in SAME_MESSAGE) in own]
    Message.objects.filter(pk__in=repeated).drop(Message.DropReason.SUPERSEDED)
    for row in rows:
        row.facts["firm"] = keep.pk
    Message.objects.bulk_update(rows, ["facts"], batch_size=500)
