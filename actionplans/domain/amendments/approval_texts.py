"""The drafted wording of a decision that adds plans to a year. It names them, and follows when they change."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from django.utils import translation
from django.utils.text import Truncator
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from actionplans.models import ActionPlan, PlanProposal
from actionplans.models.undecided import is_undecided
from council.models import Decision
from council.services import lock, raise_version
from persian.jalali import year_name
from persian.pairs import in_language
from persian.text import normalise

TITLE_LENGTH = 300  # of an agenda item


def quoted_titles(plans: Sequence[ActionPlan]) -> str:
    return _("; ").join(_("“%(title)s”") % {"title": in_language(plan.title, plan.title_en)} for plan in plans)


def approval_text(titles: str, count: int, year: int) -> str:
    text = ngettext(
        "The action plan %(plans)s is approved for %(year)s.",
        "The action plans %(plans)s are approved for %(year)s.",
        count,
    )
    return normalise(text % {"plans": titles, "year": year_name(year)})


def approval_texts(plans: Sequence[ActionPlan]) -> dict[str, str]:
    """The agenda title and the decision text, in both languages. Each year has its own sentence."""
    years = {plan.year.year: [one for one in plans if one.year_id == plan.year_id] for plan in plans}
    texts = {}
    for language, suffix in (("fa", ""), ("en", "_en")) if plans else ():
        with translation.override(language):
            words = {"plans": quoted_titles(plans)}
            title = ngettext("New action plan: %(plans)s", "New action plans: %(plans)s", len(plans))
            sentences = [approval_text(quoted_titles(own), len(own), year) for year, own in sorted(years.items())]
            texts[f"title{suffix}"] = normalise(Truncator(title % words).chars(TITLE_LENGTH - 3))
            texts[f"text{suffix}"] = " ".join(sentences)
    return texts


def year_texts(year: int, count: int) -> dict[str, str]:
    """The wording for a year's first ``count`` plans, or for budget lines alone. It names no plan."""
    texts = {}
    for language, suffix in (("fa", ""), ("en", "_en")):
        with translation.override(language):
            title = _("Approval of the action plans for %(year)s")
            text = ngettext(
                "The proposed action plan for %(year)s is approved.",
                "The proposed action plans for %(year)s are approved.",
                count,
            )
            if not count:
                title = _("Approval of the budget for %(year)s")
                text = _("The proposed budget lines for %(year)s are approved.")
            words = {"year": year_name(year)}
            texts[f"title{suffix}"], texts[f"text{suffix}"] = title % words, text % words
    return texts


def new_plans(decision: Decision) -> list[ActionPlan]:
    rows = ActionPlan.objects.filter(proposals__decision=decision, proposals__act=PlanProposal.Act.APPROVE)
    return list(rows.select_related("year").order_by("number"))


@contextmanager
def following_plans(decision: Decision | None) -> Iterator[None]:
    """Redraft the wording after the block adds, removes or renames a plan. A text that somebody edited stays."""
    if decision is None:
        yield
        return
    meeting, held = lock(decision)
    plans = new_plans(held)
    before = approval_texts(plans)
    yield
    if not (plans and is_undecided(held) and (meeting.is_open or meeting.is_between)):
        return
    after = approval_texts(new_plans(held)) or year_texts(plans[0].year.year, len(plans))
    for row, names in ((held, ("text", "text_en")), (held.agenda_item, ("title", "title_en"))):
        if changed := [name for name in names if getattr(row, name) == before[name] != after[name]]:
            for name in changed:
                setattr(row, name, after[name])
            row.save(update_fields=changed)
            raise_version(meeting)
