"""Undoing mistakes in an annual survey: its opening, a response, its closing, or what it published."""

import datetime as dt
from collections.abc import Collection

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext as _

from accounts.models import User
from accounts.registries.mistakes import delete_mistake, describe
from core.refusals import require_reason
from filing.services import record_change
from members.domain.surveys.snapshots import snapshot_of
from members.domain.surveys.withdrawn import JOBS, SALES, withdrawn_of
from members.models import FirmReturn, FirmReview, ReturnRound
from members.notifications.corrections import survey_deleted
from members.notifications.returns import tell_of_change
from members.registries import figure_changes
from members.services.growth import grown_anew
from members.services.returns import CLOSED, OPEN, lock_with_next, require_open, summed_anew
from members.services.review import told
from persian.digits import localised
from persian.jalali import today
from post.outcome import Outcome, queue


def require_unpublished(survey: ReturnRound) -> None:
    if survey.has_published:
        raise ValidationError(_("This survey has published its results, so this is no longer possible."), code="public")


def require_unanswered(survey: ReturnRound, user: User) -> None:
    for line in describe(FirmReturn.objects.filter(year=survey.year_id).only("pk"), user):
        text = _("It cannot be deleted, because these records depend on it. %(records)s")
        raise ValidationError(text % {"records": line}, code="in_use")
    require_unpublished(survey)


@transaction.atomic
def delete_survey(*, survey: ReturnRound, by: User, why: str) -> Outcome:
    survey, following = _lock(survey, why)
    require_unanswered(survey, by)
    notices = survey_deleted(survey)
    delete_mistake(survey, by=by, why=why)
    _reset_sales_growth(following)
    return queue(notices)


def require_reopenable(survey: ReturnRound) -> None:
    if survey.is_open:
        raise ValidationError(_("The survey is still open."), code="open")
    require_unpublished(survey)


@transaction.atomic
def reopen_survey(*, survey: ReturnRound, due_on: dt.date, by: User, why: str) -> Outcome:
    """For a survey that closed with too few responses to publish anything."""
    survey, following = _lock(survey, why)
    require_reopenable(survey)
    if due_on < today():
        raise ValidationError({"due_on": _("The new deadline cannot be in the past.")})
    survey.due_on = due_on
    survey.is_verdict_whole = False
    survey.closed_on = survey.asked = survey.warned_on = survey.sales_growth = None
    survey.save()
    _reset_sales_growth(following)
    entry = record_change(survey, by=by, old=CLOSED, new=OPEN, why=why)
    outcome: Outcome = tell_of_change(survey, version=entry.pk)
    return outcome


def require_deletable_response(response: FirmReturn, survey: ReturnRound) -> None:
    require_open(survey)
    if not response.channel:
        raise ValidationError(_("The member submitted this response itself, so it can only be corrected."), code="own")
    if survey.published_returns.filter(firm=response.firm_id).exists():
        require_unpublished(survey)


@transaction.atomic
def delete_response(*, response: FirmReturn, by: User, why: str) -> FirmReview:
    """Delete answers that staff entered for the wrong member or year. The member is asked to respond again."""
    survey, following = _lock(response.year.return_round, why)
    require_deletable_response(FirmReturn.objects.filter(pk=response.pk).first() or response, survey)
    delete_mistake(response, by=by, why=why, is_personal=True)
    for affected in filter(None, (survey, following)):
        affected.sums = summed_anew(affected)
        affected.growth = grown_anew(affected)
        affected.save(update_fields=["sums", "growth"])
    firm = response.firm
    with translation.override(firm.language):
        message = _("The answers for %(year)s had been entered by mistake.") % {"year": localised(survey.year.year)}
    step = firm.reviews.create(round=firm.round, act=FirmReview.Act.SURVEY_DELETED, by=by, message=message)
    told(step)
    return step


def withdrawable(survey: ReturnRound) -> list[str]:
    """The topics of which the public sees figures."""
    total = snapshot_of(survey).total()
    published = [JOBS, *([SALES] if any(total.money().values()) else [])] if total else []
    return [topic for topic in published if topic not in withdrawn_of(survey)]


@transaction.atomic
def withdraw_figures(*, survey: ReturnRound, topics: Collection[str], by: User, why: str) -> None:
    """Replace published figures with a fixed notice. ``why`` is never public: it may name the firm."""
    survey, _following = _lock(survey, why)
    with figure_changes.followed(by):
        _mark(survey, topics, withdrawable(survey), today())
    for topic in topics:
        record_change(survey, by=by, old="", new=f"{topic} figures withdrawn", why=why)


@transaction.atomic
def restore_figures(*, survey: ReturnRound, topics: Collection[str], by: User, why: str) -> None:
    """Show the same figures again."""
    survey, _following = _lock(survey, why)
    with figure_changes.followed(by):
        _mark(survey, topics, withdrawn_of(survey), None)
    for topic in topics:
        record_change(survey, by=by, old="", new=f"{topic} figures restored", why=why)


def _mark(survey: ReturnRound, topics: Collection[str], allowed: Collection[str], day: dt.date | None) -> None:
    if not topics or not set(topics) <= set(allowed):
        raise ValidationError(_("This survey has no such figures."), code="wrong_state")
    for topic in topics:
        setattr(survey, f"{topic}_withdrawn_on", day)
    survey.save(update_fields=["jobs_withdrawn_on", "sales_withdrawn_on"])


def _lock(survey: ReturnRound, why: str) -> tuple[ReturnRound, ReturnRound | None]:
    require_reason(why)
    locked: tuple[ReturnRound, ReturnRound | None] = lock_with_next(survey)
    return locked


def _reset_sales_growth(following: ReturnRound | None) -> None:
    """The next year had nothing to be compared with. It is decided again once both years are closed."""
    if following and not following.sales_growth:
        following.sales_growth = None
        following.save(update_fields=["sales_growth"])
