"""The pages of a scorer. Nobody's figures stand on them before all are in, not even in a hidden field."""

from functools import partial

from django import forms
from django.contrib.auth.decorators import login_required, permission_required
from django.core.paginator import Paginator
from django.shortcuts import get_object_or_404, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from accounts.views.guards.closed_forms import closed_form
from core.admin.actions import Action, Actions
from core.admin.confirmation import PORTAL_PAGE, confirm_step
from core.admin.pages import REFUSED, read_or_write
from ideas import services
from ideas.domain.results import result_of
from ideas.models import QUESTIONS, Idea, IdeaScore
from ideas.services.conflicts import conflict_of
from ideas.services.scoring import withdraw_conflict
from persian.digits import localised
from persian.forms import NormalisedCharField

HINTS = {
    "feasibility": gettext_lazy("Can it be done here, with the people and time available? 5 = definitely."),
    "effect": gettext_lazy("How much will it benefit firms, jobs or sales? 5 = a great deal."),
    "cost": gettext_lazy("How high is the cost compared with the benefit? 5 = low."),
    "fit": gettext_lazy("Does it fit the cluster and its current work? 5 = perfectly."),
}
GRADES = range(IdeaScore.LOWEST, IdeaScore.HIGHEST + 1)


class ScoreForm(forms.Form):
    """A grade from 1 to 5 for each question, and a comment that the others read once all are in."""

    use_required_attribute = False

    comment = NormalisedCharField(
        label=gettext_lazy("Comment on the idea"),
        required=False,
        max_length=2000,
        widget=forms.Textarea({"rows": 3}),
    )

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        for name in QUESTIONS:
            self.fields[name] = forms.TypedChoiceField(
                label=IdeaScore._meta.get_field(name).verbose_name,
                help_text=HINTS[name],
                choices=[(grade, localised(grade)) for grade in GRADES],
                coerce=int,
                widget=forms.RadioSelect,
                error_messages={"required": gettext_lazy("Choose a score from 1 to 5.")},
            )
        self.order_fields([*QUESTIONS, "comment"])

    @property
    def questions(self):
        return [self[name] for name in QUESTIONS]


class ConflictForm(forms.Form):
    """Which conflict of interest it is; read by who runs the ideas."""

    use_required_attribute = False

    conflict = NormalisedCharField(
        label=gettext_lazy("What is the conflict of interest?"),
        help_text=gettext_lazy("For example, “I work with the submitter.” Visible to the people who manage ideas."),
        max_length=500,
    )


PER_PAGE = 20


def scorer_page(view):
    """For who may score ideas; never cached."""
    return login_required(permission_required("ideas.score_idea", raise_exception=True)(never_cache(view)))


@require_safe
@scorer_page
def scoring_list(request):
    """What one was asked about: what waits first, then what one has answered. Four queries and the frame's."""
    rows = IdeaScore.objects.filter(scorer=request.user, has_conflict=False).select_related("idea__call", "idea__firm")
    waiting = rows.waiting().order_by("assigned_at", "pk")
    page = Paginator(rows.given().order_by("-given_at", "-pk"), PER_PAGE).get_page(request.GET.get("page"))
    context = {"room": "ideas", "waiting": waiting, "page": page, "conflicts": own_conflicts(request)}
    return render(request, "ideas/scoring_list.html", context)


def own_conflicts(request):
    return IdeaScore.objects.filter(scorer=request.user, has_conflict=True)


def conflict_withdrawal(request, pk):
    """It shows nothing of the idea, which the scorer may no longer read."""
    own = get_object_or_404(own_conflicts(request), idea=pk)
    return confirm_step(
        request,
        model=IdeaScore,
        title=_("Withdraw the declaration"),
        subject=own.conflict,
        consequences=[
            _("You state that you have no conflict of interest. If scoring is still open, you are asked again.")
        ],
        perform=partial(withdraw_conflict, idea=own.idea, by=request.user),
        back=reverse("ideas:scoring_list"),
        done=_("Saved."),
        template=PORTAL_PAGE,
        context={"room": "ideas"},
    )


@read_or_write
@scorer_page
def scoring_idea(request, pk):
    """One idea; POST ``act``: score or conflict. A refusal comes back with what was typed."""
    if "withdraw" in request.GET:
        return conflict_withdrawal(request, pk)
    rows = Idea.objects.visible_to(request.user).select_related("call", "firm")
    idea = get_object_or_404(rows, pk=pk, scores__scorer=request.user)
    own = idea.scores.get(scorer=request.user)
    score = Action(
        "score",
        "",
        form_class=partial(ScoreForm, initial=typed_before(own)),
        perform=lambda comment, **grades: services.give_score(
            idea=idea, by=request.user, grades=grades, comment=comment
        ),
        done=describe_saved_score,
    )
    conflict = Action(
        "conflict",
        "",
        form_class=ConflictForm,
        perform=partial(services.declare_conflict, idea=idea, by=request.user),
        done=_("Thank you. Others will score this idea."),
    )
    actions = Actions(request, [score, conflict], default="score")
    if response := actions.dispatch(reverse("ideas:scoring_list")):
        return response
    idea.refresh_from_db(fields=["state", "scored_at"])
    if actions.posted and idea.state != Idea.State.SCREENED:
        back, form = reverse("ideas:scoring_idea", args=[idea.pk]), actions.posted.form
        return closed_form(request, _("Scoring for this idea has closed."), back=back, form=form, status=REFUSED)
    return idea_page(request, idea, own, actions)


def describe_saved_score(score: IdeaScore) -> str:
    score.refresh_from_db(fields=["is_final"])
    if score.is_final:
        return str(_("Your score was saved. Everyone has now scored, so the scores are final."))
    return str(_("Your score was saved. You can change it until everyone has scored."))


def typed_before(own):
    return {name: getattr(own, name) for name in QUESTIONS} | {"comment": own.comment} if own.given_at else {}


def idea_page(request, idea, own, actions):
    scores = list(idea.scores.visible_to(request.user).given().select_related("scorer")) if idea.is_revealed else []
    context = {
        "room": "ideas",
        "idea": idea,
        "own": own,
        "scoring": actions.offered["score"].form,
        "declaring": actions.offered["conflict"].form,
        "is_open": idea.state == Idea.State.SCREENED,
        "barred": conflict_of(idea, request.user),
        "scores": scores,
        "result": result_of(scores, idea.weights),
        "weights": [(IdeaScore._meta.get_field(name).verbose_name, idea.weights[name]) for name in QUESTIONS],
        "sections": list(idea.sections.all()),
        "files": idea.attachments.select_related("file"),
    }
    return render(request, "ideas/scoring_idea.html", context, status=actions.status)
