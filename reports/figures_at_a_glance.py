"""The few figures of a year or a plan that a badge and a picture show: those of its page, as the public sees it."""

from dataclasses import dataclass, replace

from django.contrib.auth.models import AnonymousUser
from django.utils.translation import gettext as _

from actionplans.figures import plan_progress, year_progress
from actionplans.models import ActionPlan
from actionplans.status_text import benchmark
from council.documents.addresses import absolute
from council.models import ProgramYear
from reports.pages.status import plan_status
from reports.pages.words import Words, geometry, year_title

NOBODY = AnonymousUser()
KINDS = ("planned", "reported", "verified")


@dataclass(frozen=True)
class Glance:
    """In words of the active language; ``bar`` in percent for drawing, None while there is no figure."""

    title: str
    name: str
    address: str
    day: str
    figures: dict
    bar: dict | None
    status: str
    is_sample: bool
    is_persian: bool  # the name, on a page in English
    has_verification: bool = True
    warning: str = ""

    @property
    def sentence(self):
        """All of it as one sentence, for who does not see it."""
        told = _("no figures yet")
        if self.bar and not self.has_verification:
            told = _("nothing verified yet, planned %(planned)s%%") % self.figures
        elif self.bar:
            told = _("verified %(verified)s%%, planned %(planned)s%%, %(day)s") % self.figures
        sample = _("Sample") if self.is_sample else ""
        return " · ".join(filter(None, [self.title, self.name, told, self.warning, sample]))


def year_glance(year):
    """Four queries; None when the programme has no such year."""
    found = ProgramYear.objects.visible_to(NOBODY).filter(year=year).first()
    if found is None:
        return None
    words, progress = Words(), year_progress(found, user=NOBODY)
    figures = progress.figures
    known = figures if figures.has_roll_up and figures.plans else None
    return glance(
        known,
        words,
        progress.day,
        title=year_title(found.year),
        name="",
        address=absolute("reports:year_detail", found.year),
        status=_("Update overdue") if figures.update_overdue else "",
        is_sample=found.is_sample or any(row.plan.is_sample for row in progress.plans),
        is_persian=False,
    )


def plan_glance(year, number):
    """Three queries; None when the public sees no such plan."""
    plans = ActionPlan.objects.visible_to(NOBODY).select_related("year", "approved_by", "stopped_by")
    plan = plans.filter(year__year=year, number=number).first()
    if plan is None:
        return None
    words, progress = Words(), plan_progress(plan)
    return glance(
        progress.figures,
        words,
        progress.day,
        title=_("Action plan %(number)s of %(year)s")
        % {"number": words.digits(plan.number), "year": words.year_name(plan.year.year)},
        name=words.plain(plan.title, plan.title_en),
        address=absolute("reports:plan_detail", plan.year.year, plan.number),
        status=plan_status(progress.figures)["word"] if progress.figures else "",
        is_sample=plan.is_sample,
        is_persian=words.is_english and not plan.title_en,
    )


def glance(figures, words, day, **facts):
    if figures:
        facts["warning"] = _("Update overdue") if figures.update_overdue else ""
        figures, day = replace(figures, planned=benchmark(figures, day)[0]), figures.verified_up_to or day
    shown = words.percents(figures) if figures else {}
    # The badge writes “100”, without a decimal, as the page's headline does.
    shown |= {
        f"badge_{kind}": words.figure(100) if getattr(figures, kind) == 100 else text for kind, text in shown.items()
    }
    bar = {kind: geometry(getattr(figures, kind)) for kind in KINDS} if figures else None
    facts["has_verification"] = bool(figures and figures.has_verification)
    return Glance(day=words.day(day), figures=shown | {"day": words.day(day)}, bar=bar, **facts)
