"""The few figures of a year or a plan that a badge and a picture show: those of its page, as the public sees it."""

from dataclasses import dataclass

from django.contrib.auth.models import AnonymousUser
from django.utils.translation import gettext as _

from actionplans.domain.progress.figures import plan_progress, year_progress
from actionplans.domain.progress.headline import Headline, headline_of
from actionplans.models import ActionPlan
from council.domain.addresses import absolute
from council.models import ProgramYear
from reports.domain.unrecorded_years import is_unrecorded
from reports.domain.wording.words import Words, year_title

NOBODY = AnonymousUser()


@dataclass(frozen=True)
class Glance:
    """In words of the active language; ``headline`` is None until the year or plan is approved."""

    headline: Headline | None
    title: str
    name: str
    address: str
    is_sample: bool
    is_persian: bool  # the name, on a page in English
    is_unrecorded: bool = False

    @property
    def without_figures(self):
        return _("not recorded in this portal") if self.is_unrecorded else _("no figures yet")

    @property
    def sentence(self):
        """All of it as one sentence, for who does not see it."""
        told = [self.without_figures]
        if self.headline:
            told = [self.headline.sentence, self.headline.date_line, self.headline.note]
        return " · ".join(filter(None, [self.title, self.name, *told, _("Sample") if self.is_sample else ""]))


def year_glance(year):
    """Four queries; None when the programme has no such year."""
    found = ProgramYear.objects.visible_to(NOBODY).filter(year=year).first()
    if found is None:
        return None
    progress = year_progress(found, user=NOBODY)
    figures = progress.figures
    return Glance(
        headline_of(figures, with_year=True) if figures.has_roll_up and figures.plans else None,
        title=year_title(found.year),
        name="",
        address=absolute("reports:year_detail", found.year),
        is_sample=found.is_sample or any(row.plan.is_sample for row in progress.plans),
        is_persian=False,
        is_unrecorded=not progress.plans and is_unrecorded(found),
    )


def plan_glance(year, number):
    """Three queries; None when the public sees no such plan."""
    plans = ActionPlan.objects.visible_to(NOBODY).select_related("year", "approved_by", "stopped_by")
    plan = plans.filter(year__year=year, number=number).first()
    if plan is None:
        return None
    words, progress = Words(), plan_progress(plan)
    return Glance(
        progress.figures and headline_of(progress.figures, with_year=True),
        title=_("Action plan %(number)s of %(year)s")
        % {"number": words.digits(plan.number), "year": words.year_name(plan.year.year)},
        name=words.plain(plan.title, plan.title_en),
        address=absolute("reports:plan_detail", plan.year.year, plan.number),
        is_sample=plan.is_sample,
        is_persian=words.is_english and not plan.title_en,
    )
