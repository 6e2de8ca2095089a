"""The two sheets of questions behind signed links. Looking keeps nothing; sending keeps the answers, once.

A link names the enrolment and which of the two sheets, and works for six months.
"""

from django import forms
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from accounts.views.guards.closed_forms import closed_form
from accounts.views.guards.link_pages import link_view
from core.admin.pages import REFUSED, read_or_write
from core.forms.errors import refusal_in
from persian.text import normalise
from trainings.domain.feedback_period import is_closed
from trainings.domain.links import FEEDBACK, feedback_token, learner_token
from trainings.models import CourseFeedback, Enrolment
from trainings.models.feedback import GRADE
from trainings.notifications.asking import ask_learners
from trainings.services.feedback import may_answer, receive_feedback

Kind = CourseFeedback.Kind
ANSWER = _("Choose one of the answers.")


def words(name):
    """The question as the model words it."""
    return CourseFeedback._meta.get_field(name).verbose_name


def comment_field():
    return forms.CharField(
        label=words("comment"),
        required=False,
        max_length=1000,
        widget=forms.Textarea({"rows": 4}),
    )


def radio(name, choices, coerce=str):
    return forms.TypedChoiceField(
        label=words(name),
        choices=choices,
        coerce=coerce,
        widget=forms.RadioSelect,
        error_messages={"required": ANSWER, "invalid_choice": ANSWER},
    )


class AfterForm(forms.Form):
    use_required_attribute = False

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        for name in CourseFeedback.QUESTIONS:
            self.fields[name] = radio(name, GRADE["choices"], int)
        self.fields["comment"] = comment_field()

    @property
    def questions(self):
        return [self[name] for name in CourseFeedback.QUESTIONS]


class FollowUpForm(forms.Form):
    use_required_attribute = False
    use = radio("use", CourseFeedback.Use.choices)
    effect = radio("effect", CourseFeedback.Effect.choices)
    comment = comment_field()

    @property
    def questions(self):
        return [self["use"], self["effect"]]


FORMS = {Kind.AFTER: AfterForm, Kind.FOLLOW_UP: FollowUpForm}


@read_or_write
@link_view(FEEDBACK)
def feedback(request, link):
    """Five grades, or what came of it; who answered already is thanked and asked nothing more."""
    enrolment, kind = link.subject
    if not may_answer(enrolment, kind):
        return closed_form(
            request, _("There are no questions for you about this course."), form=FORMS[kind](), status=404
        )
    if first := CourseFeedback.objects.filter(enrolment=enrolment, kind=kind).first():
        if normalise(request.POST.get("comment", "")) not in ("", first.comment):
            return closed_form(request, _("We have already received your response. Thank you."), form=FORMS[kind]())
        context = {"room": "trainings", "course": enrolment.course, "is_new": "new" in request.GET}
        if enrolment.state == Enrolment.State.COMPLETED and not enrolment.learner.wants_jobs:
            context["jobs_url"] = reverse("trainings:jobs_start", args=[learner_token(enrolment.learner)])
        return render(request, "trainings/feedback_done.html", context)
    if is_closed(enrolment.course, kind):
        return closed_form(request, _("Feedback on this course has closed."), form=FORMS[kind](), status=410)
    form = FORMS[kind](request.POST if request.method == "POST" else None)
    if form.is_valid() and keep(form, enrolment, kind):
        return redirect(f"{request.path}?new")
    context = {"room": "trainings", "course": enrolment.course, "kind": kind, "form": form}
    return render(request, "trainings/feedback.html", context, status=REFUSED if form.errors else 200)


def keep(form, enrolment, kind):
    """Whether the answers are kept; a refusal stands in the form."""
    with refusal_in(form):
        receive_feedback(enrolment=enrolment, kind=kind, answers=form.cleaned_data)
        return True
    return False


def ask():
    """At most three queries for each of the two sheets, and one more where there is something to write."""
    ask_learners(feedback_token)
