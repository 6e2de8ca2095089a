"""Where an idea stands: for who holds its code, which only the submitter was sent."""

from django import forms
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.datastructures import MultiValueDict
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from accounts.domain.links import LinkRefusedError, Refusal
from accounts.views.guards.closed_forms import closed_form
from accounts.views.guards.link_pages import refusal_page
from actionplans.models import ActionPlan
from core.admin.pages import REFUSED, read_or_write
from core.forms.choices import ManyRowsField
from core.forms.errors import refusal_in
from council.models import Section
from ideas.domain.links import TRACK, idea_with_code
from ideas.models import Idea, IdeaCall
from ideas.services.screening import answer_question
from ideas.views import throttle
from members.models import Firm
from persian.forms import NormalisedCharField
from persian.jalali import today

WORDS = {"problem": 5, "solution": 6, "expected_effect": 4}  # rows of the boxes


def box(**attrs):
    return forms.TextInput(attrs)


class IdeaForm(forms.Form):
    """The idea. ``name`` is not asked when a firm submits it."""

    use_required_attribute = False
    keeps_all = True

    title = NormalisedCharField(label=gettext_lazy("Idea title"), max_length=160, widget=box())
    problem = NormalisedCharField(
        label=gettext_lazy("The problem"),
        help_text=gettext_lazy("What is missing or not working, who is affected, and how do you know?"),
        max_length=3000,
    )
    solution = NormalisedCharField(
        label=gettext_lazy("Your solution"),
        help_text=gettext_lazy("What should be done, who should do it, and what is needed?"),
        max_length=3000,
    )
    expected_effect = NormalisedCharField(
        label=gettext_lazy("Expected impact"),
        help_text=gettext_lazy("What will have changed in a year for firms, jobs, sales or skills?"),
        max_length=3000,
    )
    call = forms.ModelChoiceField(
        label=gettext_lazy("Call for ideas"),
        queryset=IdeaCall.objects.none(),
        required=False,
        empty_label=gettext_lazy("Not for a specific call"),
        error_messages={
            "invalid_choice": gettext_lazy("This call has closed. Choose another, or submit the idea without a call.")
        },
    )
    sections = ManyRowsField(
        label=gettext_lazy("Related sectors"),
        queryset=Section.objects.all(),
        required=False,
        widget=forms.CheckboxSelectMultiple,
    )
    name = NormalisedCharField(
        label=gettext_lazy("Your name"),
        help_text=gettext_lazy("Visible to the people who work on the idea."),
        max_length=120,
        widget=box(autocomplete="name"),
    )
    is_named = forms.BooleanField(
        label=gettext_lazy("If the idea is adopted, the submitter may be named publicly."), required=False
    )

    def __init__(self, *args, has_firm=False, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["call"].queryset = IdeaCall.objects.open_on(today())
        if has_firm:
            del self.fields["name"]
        for name, rows in WORDS.items():
            self.fields[name].widget = forms.Textarea({"rows": rows})


NAMES = list(IdeaForm.base_fields)
MOST_KEPT = dict.fromkeys(("problem", "solution", "expected_effect"), 8000)  # signs that a draft keeps, as typed


def typed_in(data):
    """What a POST brings for the fields of the form, as a draft keeps it; nothing endless."""
    return {
        name: [value[: MOST_KEPT.get(name, 500)].replace("\0", "") for value in data.getlist(name)[:50]]
        for name in NAMES
        if name in data
    }


def bound_to(draft):
    """The form with what the draft holds, so that it can be checked."""
    return IdeaForm(MultiValueDict(draft.payload), has_firm=draft.firm_id is not None)


def shown_of(draft, call=""):
    """The form with what the draft holds, without looking for faults. ``call``: the slug of the call one comes from."""
    initial = {
        name: values if name == "sections" else (values[0] if values else "") for name, values in draft.payload.items()
    }
    form = IdeaForm(initial=initial, has_firm=draft.firm_id is not None)
    if call and "call" not in initial:
        form.initial["call"] = form.fields["call"].queryset.filter(slug=call.replace("\0", "")).first()
    return form


class TrackForm(forms.Form):
    """The tracking code, in any digits and letters, with or without dashes."""

    use_required_attribute = False

    code = forms.CharField(
        label=gettext_lazy("Tracking code"),
        max_length=60,
        help_text=gettext_lazy("Sixteen letters and digits, such as K7Q2-M9XT-4RWB-8HJN."),
        error_messages={"required": gettext_lazy("Enter your idea’s tracking code.")},
        widget=box(dir="ltr", autocomplete="off", autocapitalize="characters", spellcheck="false"),
    )


class AnswerForm(forms.Form):
    """The submitter's answer to what was asked."""

    use_required_attribute = False

    answer = NormalisedCharField(
        label=gettext_lazy("Your answer"),
        max_length=Idea._meta.get_field("answer").max_length,
        widget=forms.Textarea({"rows": 5}),
    )


OWN_SHOWN = 50


@never_cache
@require_safe
def track_form(request):
    """The code is typed here, in any digits and letters; who is signed in finds their own ideas below."""
    if "code" not in request.GET:
        return form_page(request, TrackForm())
    form = TrackForm(request.GET)
    if not form.is_valid():
        return form_page(request, form, status=REFUSED)
    if not throttle.may(request, "guess", dry_run=True):
        return throttle.too_many(request)
    idea = idea_with_code(form.cleaned_data["code"])
    return redirect("ideas:track", idea.code) if idea else unknown_code(request, form)


@never_cache
@read_or_write
def track(request, code):
    """``code``: a tracking code or a personal link. Visitors identify themselves by POST."""
    if request.method == "POST":
        return opened(request, code, lambda link: redirect("ideas:track", code))
    return opened(request, code, lambda link: track_page(request, link, AnswerForm()))


@never_cache
@read_or_write
def track_answer(request, code):
    """The submitter's answer to what was asked; of a firm's idea only who acts for the firm answers."""
    if request.method != "POST":  # after signing in, or entering a code, on the way here
        return opened(request, code, lambda link: redirect("ideas:track", code))
    return opened(request, code, lambda link: take_answer(request, link))


def opened(request, token, show):
    if not throttle.may(request, "guess", dry_run=True):
        return throttle.too_many(request)
    try:
        link = TRACK.open(token, request)
    except LinkRefusedError as refused:
        if refused.reason in (Refusal.INVALID, Refusal.GONE):
            return unknown_code(request, TrackForm({"code": token}))
        return refusal_page(request, refused)
    return show(link)


def unknown_code(request, form):
    """An unknown code and one that is no code get the same answer; only those are counted."""
    throttle.may(request, "guess")
    return form_page(request, form, status=404, is_unknown=True)


def form_page(request, form, *, status=200, **context):
    firms = Firm.objects.of(request.user)
    own = Idea.objects.of(request.user) | Idea.objects.filter(firm__in=firms)
    context |= {"room": "ideas", "sample": False, "form": form}
    context["own"] = own.distinct()[:OWN_SHOWN] if request.user.is_authenticated else []
    return render(request, "ideas/track_form.html", context, status=status)


def take_answer(request, link):
    idea, form = link.subject, AnswerForm(request.POST)
    if not throttle.may(request, "answer"):
        return throttle.too_many(request)
    here = reverse("ideas:track", args=[link.token])
    if idea.state != Idea.State.ASKED:
        return closed_form(
            request, _("There is no open question about this idea."), back=here, form=form, status=REFUSED
        )
    if form.is_valid():
        with refusal_in(form):
            answer_question(idea=idea, answer=form.cleaned_data["answer"], by=link.user)
            return redirect(here)
    return track_page(request, link, form, status=REFUSED)


def track_page(request, link, form, *, status=200):
    """The state with its dates. Five queries and the frame's one."""
    idea = link.subject
    plans = ActionPlan.objects.visible_to(request.user).filter(pk=idea.plan_id)
    context = {
        "room": "ideas",
        "idea": idea,
        "form": form,
        "is_new": "sent" in request.GET,
        "may_answer": idea.state == Idea.State.ASKED,
        "token": link.token,
        "plan": plans.select_related("year").first() if idea.plan_id else None,
        "meeting": idea.agenda_item.meeting if idea.agenda_item_id else None,
    }
    return render(request, "ideas/track.html", context, status=status)
