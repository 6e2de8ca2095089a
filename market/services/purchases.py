"""Announce, correct and conclude tenders."""

import datetime as dt
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.models import User
from filing.corrections import CORRECTED
from filing.services import record_change
from market.models import Need, NeedAddendum, ProcurementCase
from market.notifications.needs import tell_cancelled
from market.services.need_cases import OUTCOMES, report_need
from market.services.needs import (
    check_day,
    close_locked,
    draft_need,
    lock_need,
    move_need,
    open_need,
    publish_addendum,
    require_step,
)
from persian.digits import localised

Winner = ProcurementCase.Winner
Outcome = Need.Outcome
ENDED = gettext_lazy("The tender has ended and can no longer be corrected.")
CORRECTABLE = ("setad_number", "title", "title_en", "text", "buyer_name", "city", "notice_url")


@transaction.atomic
def tell_purchase(*, need: Need, capabilities: Any, by: User) -> Need:
    """Save and open a tender; the worker notifies matching firms. Raises ValidationError."""
    if not need.setad_number:
        raise ValidationError({"setad_number": _("Enter the tender’s Setad number.")})
    require_new_number(need)
    need.text = need.text or need.title
    need.full_clean(exclude=["number", "posted_by"], validate_constraints=False)
    return open_need(need=draft_need(need=need, capabilities=capabilities, by=by), by=by)


def require_new_number(need: Need) -> None:
    others = Need.objects.exclude(state=Need.State.WITHDRAWN).exclude(pk=need.pk or 0)
    if there := others.filter(setad_number=need.setad_number).first():
        text = _("This purchase has already been announced here, as number %(number)s.")
        raise ValidationError({"setad_number": text % {"number": localised(there.number)}}, code="twice")


@transaction.atomic
def correct_tender(*, need: Need, by: User, seen: int | None = None, capabilities: Any = None, **facts: Any) -> Need:
    """Bring a tender in line with its notice: ``deadline``, earlier or later, and the ``CORRECTABLE`` fields.

    The former values stay on its page as an addendum. Earlier recipients are notified once, and so are firms that match
    only now. A closed tender reopens if its new deadline is in the future. A repeat changes nothing. ``seen`` is the
    version that the form showed. Raises ValidationError.
    """
    need = lock_need(need)
    if not need.is_correctable:
        raise ValidationError(ENDED, code="over")
    deadline = _get_new_deadline(need, facts)
    changes = _find_corrections(need, facts)
    is_retargeted = capabilities is not None and set(capabilities) != set(need.capabilities.all())
    if not (deadline or changes or is_retargeted):
        return need
    _require_version(need, seen)
    _apply_corrections(need, changes)
    if is_retargeted:
        need.capabilities.set(capabilities)
    # The worker goes through the matching firms again, because some may match only now.
    need.told_up_to = 0
    need.told_at = None
    if changes.get("text") == changes.get("title"):  # a tender without a description repeats its title
        changes.pop("text", None)
    if deadline or changes:
        publish_addendum(need, NeedAddendum(deadline=deadline, corrections=changes or None, written_by=by))
    else:
        need.row_version += 1
        need.save()
        record_change(need, by=by, old=need.state, new=CORRECTED, why=", ".join(row.key for row in capabilities))
    return need


def _get_new_deadline(need: Need, facts: dict[str, Any]) -> dt.datetime | None:
    deadline = facts.get("deadline")
    return None if deadline == need.deadline else deadline


def _find_corrections(need: Need, facts: dict[str, Any]) -> dict[str, list[Any]]:
    """Return the old and the new value of each field that changes. Without a description, the title serves as one."""
    old = {name: getattr(need, name) for name in CORRECTABLE}
    new = old | facts
    has_description = bool(facts["text"]) if "text" in facts else need.text != need.title
    if not has_description:
        new["text"] = new["title"]
    return {name: [old[name], new[name]] for name in CORRECTABLE if old[name] != new[name]}


def _require_version(need: Need, seen: int | None) -> None:
    if seen is not None and seen != need.row_version:
        text = _("Someone changed this tender after you opened the form. Check its page, then save again.")
        raise ValidationError(text, code="changed")


def _apply_corrections(need: Need, changes: dict[str, list[Any]]) -> None:
    """Set and validate the new values, without saving. Raises ValidationError."""
    for name, (_old, new) in changes.items():
        setattr(need, name, new)
    require_new_number(need)
    need.clean_fields(exclude=[field.name for field in Need._meta.fields if field.name not in changes])


@transaction.atomic
def conclude_purchase(*, need: Need, by: User, institution: Any = None, **facts: Any) -> ProcurementCase:
    """Record the winner after the deadline and return the resulting case.

    ``facts`` and ``institution`` as ``report_need`` takes them. Raises ValidationError.
    """
    need = lock_need(need)
    if need.state == Need.State.OPEN:
        close_locked(need, by=by)
    require_step(need, Need.State.DECIDED)
    need.outcome = OUTCOMES[facts["winner"]]
    need.decided_on = check_day(need, facts["decided_on"])
    need.amount = None if need.outcome == Outcome.CANCELLED else facts["amount"]
    need.why = facts.get("text") or str(Winner(facts["winner"]).label)
    move_need(need, Need.State.DECIDED, by=by, why=need.why)
    if need.outcome == Outcome.CANCELLED:
        tell_cancelled(need)
    return report_need(need=need, by=by, institution=institution, **facts)
