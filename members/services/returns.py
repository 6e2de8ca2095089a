"""The yearly returns: a round is opened for a programme year, firms file and correct until it is closed."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from core.db.validation import validate
from council.models import Section
from filing.services import record_change
from members.domain.past_standing import was_active_on
from members.domain.surveys.aggregates import cell_of, measured, moved
from members.models import Firm, FirmReturn, ReturnRound
from members.notifications.returns import tell_of_change
from members.services.growth import count_growth, returns_around
from members.services.sales_growth import publish_sales_growth
from members.services.snapshots import publish_snapshot
from members.services.states import lock_firm
from members.services.verdict import count_verdict
from persian import clock
from persian.digits import localised
from persian.jalali import format_day, today

OPEN, CLOSED = "open", "closed"
FILED, CORRECTED = "filed", "corrected"
FIGURES = ("staff", "women", "graduates", "sales_band", "exports", "local_sales")


class ReturnChangedError(ValidationError):
    """A colleague filed meanwhile; ``theirs`` is what stands now. Nothing was written."""

    def __init__(self, theirs):
        super().__init__(
            _(
                "A colleague submitted a response while you were filling in the survey. Compare the two, then submit "
                "the correct figures."
            ),
            code="changed",
        )
        self.theirs = theirs


def lock_round(return_round):
    """The round's row, held to the end of the transaction: its sums, and whether it is open, do not move under us."""
    return ReturnRound.objects.select_for_update(of=("self",)).select_related("year").get(pk=return_round.pk)


def lock_with_next(return_round):
    """As ``lock_round``, with the next year's round or None: its growth counts from this one. Always in their order."""
    year = return_round.year.year
    rows = ReturnRound.objects.select_for_update(of=("self",)).select_related("year").order_by("year__year")
    found = {row.year.year: row for row in rows.filter(year__year__in=[year, year + 1])}
    if year not in found:
        raise ValidationError(_("This record has already been deleted."), code="gone")
    return found[year], found.get(year + 1)


def require_member(firm, year, *, by_staff=False):
    """Raises ValidationError unless the firm is active and was a member before the year ended.

    Staff may also enter the response of a firm that has left since the year ended.
    """
    if firm.state != Firm.State.ACTIVE and not (by_staff and was_active_on(firm, year.end)):
        raise ValidationError(_("Only active firms can respond to the survey."), code="not_active")
    if firm.active_since > year.end:
        text = _("The firm joined on %(day)s. The %(year)s survey is only for firms that were members that year.")
        facts = {"day": format_day(firm.active_since), "year": localised(year.year)}
        raise ValidationError(text % facts, code="not_member")
    if not firm.was_member_on(year.end):
        text = _("The firm was not a member at the end of %(year)s, so that year’s survey does not apply.")
        raise ValidationError(text % {"year": localised(year.year)}, code="not_member")


def is_counted(filed):
    """Staff can correct such a response even after the firm has left, because it is still going to be published."""
    return filed is not None and FirmReturn.objects.counted().filter(pk=filed.pk).exists()


def require_open(return_round):
    if not return_round.is_open:
        raise ValidationError(_("The survey for this year is closed. Nothing was saved."), code="closed")


@transaction.atomic
def open_round(*, year, due_on, by, is_sample=False, opened_on=None):
    """Call for the returns of a programme year, once. Raises ValidationError when it was, or is due too soon.

    ``opened_on`` is for loading past rounds; else it is today.
    """
    opened = ReturnRound(
        year=year, opened_on=opened_on or today(), due_on=due_on, opened_by=by, is_sample=is_sample or year.is_sample
    )
    opened.sections = names_of(Section.objects.all())
    opened.full_clean(exclude=["opened_by"])
    opened.save(force_insert=True)
    record_change(opened, by=by, old="", new=OPEN)
    return opened


@transaction.atomic
def move_due_day(*, return_round, due_on, by):
    """Give firms another last day; its reminders are sent anew. Raises ValidationError when the round is closed."""
    return_round = lock_round(return_round)
    require_open(return_round)
    old, return_round.due_on = return_round.due_on, due_on
    return_round.full_clean(exclude=["opened_by"])
    if due_on != old:
        return_round.warned_on = None
    return_round.save(update_fields=["due_on", "warned_on"])
    entry = record_change(return_round, by=by, old=f"due {old}", new=f"due {due_on}")
    if old != due_on:
        tell_of_change(return_round, version=entry.pk)
    return return_round


@transaction.atomic
def close_round(*, return_round, by, closed_on=None):
    """Close the survey and publish its figures and verdict. A filing on its way either comes first or is refused.

    Keeps how many firms were asked, because firms come and go. Raises ValidationError when it is closed already.
    """
    list(ReturnRound.objects.select_for_update(of=("self",)).order_by("year__year").only("pk"))  # in filing's order
    return_round = lock_round(return_round)
    require_open(return_round)
    return_round.closed_on = closed_on or today()
    return_round.asked = Firm.objects.asked_for(return_round.year).count()
    return_round.save(update_fields=["closed_on", "asked"])
    entry = record_change(return_round, by=by, old=OPEN, new=CLOSED)
    if return_round.closed_on < return_round.due_on:
        tell_of_change(return_round, version=entry.pk)
    publish_snapshot(return_round)
    if following := ReturnRound.objects.filter(year__year=return_round.year.year + 1).first():
        publish_snapshot(following)  # if it closed first, its growth waited for this year
    count_verdict(return_round)
    publish_sales_growth()
    return_round.refresh_from_db(fields=["published", "verdict", "is_verdict_whole", "sales_growth"])
    return return_round


@transaction.atomic
def file_return(*, firm, return_round, figures, by, seen_version=None, at=None, channel=""):
    """File a firm's figures of the round's year, or correct them; gives the row and whether anything changed.

    ``figures`` by field name: people as numbers, money in whole rials. ``seen_version``: the version of the return that
    the person saw, None when there was none. The same figures again change nothing. The round's private sums follow
    at once; the public ones wait for closing. ``channel``: how the answers reached the staff who enter them.

    Raises ReturnChangedError when a colleague filed meanwhile, ValidationError by field when a figure
    cannot be, or when the round is closed or the firm is not active or was no member in that year.
    """
    return_round, following = lock_with_next(return_round)
    require_open(return_round)
    firm = lock_firm(firm)
    filed = FirmReturn.objects.filter(firm=firm, year=return_round.year_id).first()
    if not (channel and is_counted(filed)):
        require_member(firm, return_round.year, by_staff=bool(channel))
    if filed and all(getattr(filed, name) == figures[name] for name in FIGURES):
        return filed, False
    if filed and filed.row_version != seen_version:
        raise ReturnChangedError(filed)
    around, is_new, sums = returns_around(firm, return_round.year.year), filed is None, return_round.sums
    if filed:
        sums = moved(sums, filed.cell, measured(filed), -1)
        count_growth(filed, around, return_round, following, -1)
    sections = list(firm.sections.all())
    filed = filed or FirmReturn(firm=firm, year=return_round.year)
    filed.channel = channel
    filed = write_return(filed, figures, sections, by=by, at=at)
    return_round.sums = moved(sums, filed.cell, measured(filed), 1)
    return_round.sections |= names_of(sections)
    count_growth(filed, around, return_round, following, 1)
    return_round.save(update_fields=["sums", "sections", "growth"])
    if following:
        following.save(update_fields=["growth"])
    record_change(filed, by=by, old="" if is_new else FILED, new=FILED if is_new else CORRECTED, at=at)
    return filed, True


def names_of(sections):
    """What ``ReturnRound.sections`` keeps of each."""
    return {str(row.pk): {"name": row.name, "name_en": row.name_en, "order": row.order} for row in sections}


def write_return(filed, figures, sections, *, by, at=None):
    """The row with its history. Where it counts is kept with it, so that a later profile does not move it."""
    for name in FIGURES:
        setattr(filed, name, figures[name])
    filed.cell = cell_of([section.pk for section in sections], filed.staff)
    filed.filed_by, filed.filed_at = by, at or clock.now()
    filed.is_sample = filed.firm.is_sample
    filed.row_version += 1
    validate(filed, exclude=["filed_by"])
    filed.save()
    return filed


def summed_anew(return_round):
    """The round's sums worked out from the returns themselves: what a check, and the removal of the sample, compare."""
    sums = {}
    for filed in FirmReturn.objects.counted().filter(year=return_round.year_id).order_by("pk"):
        sums = moved(sums, filed.cell, measured(filed), 1)
    return sums
