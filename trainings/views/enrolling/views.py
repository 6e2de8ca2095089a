"""The public enrolment: the form, the code, the place. Nothing typed is lost, and no address is told apart."""

import uuid

from django import forms
from django.core.exceptions import ValidationError
from django.db import transaction
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import get_language
from django.utils.translation import gettext_lazy as _
from django.views.decorators.cache import never_cache

from accounts.forms.sign_in_fields import AnyAddressField, ContactField, refuse_unreachable
from accounts.services import confirmed_addresses
from accounts.views.guards import door
from core.admin.pages import REFUSED, read_or_write
from core.forms.errors import refusal_in
from members.models import Firm
from persian.direction import contact
from persian.forms import NormalisedCharField
from persian.jalali import today
from post.channels import has_both_channels
from post.outcome import can_reach
from trainings.domain.links import learner_token
from trainings.domain.standing import stand
from trainings.models import Course, Enrolment, EnrolmentRequest
from trainings.services.address_holders import find_other_learner
from trainings.services.places import EnrolmentRefused, require_firm, require_registration
from trainings.services.requests import begin_request, complete_request, send_code
from trainings.views import throttle
from trainings.views.name_question import must_ask


class EnrolForm(forms.Form):
    """``firm`` is asked only of who acts for an active firm; ``key`` makes the form sent twice one request."""

    use_required_attribute = False

    full_name = NormalisedCharField(
        label=_("Full name"),
        help_text=_("As it should appear on the certificate."),
        max_length=120,
        widget=forms.TextInput({"autocomplete": "name"}),
    )
    contact = ContactField(
        help_text=_("We will send a six-digit code here, then updates about your enrolment. Example: 09123456789."),
        mail_help=_("We will send a six-digit code here, then updates about your enrolment."),
    )
    firm = forms.ModelChoiceField(
        label=_("For"),
        queryset=Firm.objects.none(),
        required=False,
        empty_label=_("Myself"),
    )
    key = forms.UUIDField(widget=forms.HiddenInput, required=False)

    def __init__(self, *args, user, **kwargs):
        super().__init__(*args, **kwargs)
        self.firms = Firm.objects.of(user).active()
        if self.firms:
            self.fields["firm"].queryset = self.firms
        else:
            del self.fields["firm"]
        self.user = user
        if user.is_authenticated and not has_both_channels():
            self.fields["contact"] = AnyAddressField()
        self.initial.setdefault("key", uuid.uuid4())

    def clean_contact(self):
        """One's own verified address needs no code."""
        contact = self.cleaned_data["contact"]
        if not can_reach(contact) and contact not in confirmed_addresses(self.user):
            refuse_unreachable(contact)
        return contact

    def clean_key(self):
        return self.cleaned_data["key"] or uuid.uuid4()


class ContactForm(forms.Form):
    """Where the link of one's own courses is sent."""

    use_required_attribute = False

    contact = ContactField(
        help_text=_("The one you enrolled with. Example: 09123456789."),
        mail_help=_("The one you enrolled with."),
    )


@never_cache
@read_or_write
def enrol(request, slug):
    """Name and address; the answer is the same whether the portal knows the address or not."""
    courses = Course.objects.visible_to(request.user).with_free(timezone.now()).select_related("provider")
    [course] = stand([get_object_or_404(courses, slug=slug)], today())
    if request.method != "POST":
        begun = begun_request(request, course)
        form = EnrolForm(user=request.user, initial=typed_before(request, begun))
        is_for_another = bool(begun and begun.confirmed_at and find_other_learner(begun, own_account(request, begun)))
        return form_page(request, course, form, is_for_another=is_for_another)
    form = EnrolForm(request.POST, user=request.user)
    if form.is_valid():
        with refusal_in(form, at_fields=True):
            require_registration(course, Enrolment.Door.PUBLIC)
            require_firm(course, form.cleaned_data.get("firm"))
            return begin(request, course, form.cleaned_data)
    return form_page(request, course, form)


def begun_request(request, course):
    """The unfinished request that is being corrected. Once its address is proved, only that browser gets it."""
    key = uuid_of(request.GET.get("from"))
    asked = course.requests.filter(pk=key, enrolment=None).first() if key else None
    return asked if asked and (asked.confirmed_at is None or door.is_remembered(request, asked)) else None


def own_account(request, asked):
    """The signed-in user, if the request's address is one that they verified."""
    return request.user if asked.contact in confirmed_addresses(request.user) else None


def typed_before(request, begun):
    """What stands in the form at first: what is known of who is signed in, or of a request that is mended."""
    if begun:
        return {"full_name": begun.full_name, "contact": begun.contact, "firm": begun.firm_id}
    if request.user.is_authenticated:
        return {"full_name": request.user.full_name, "contact": request.user.get_username()}
    return {}


def uuid_of(text):
    try:
        return forms.UUIDField(required=False).clean(text)
    except ValidationError:
        return None


def form_page(request, course, form, *, is_for_another=False):
    context = {
        "course": course,
        "form": form,
        "firms": form.firms,
        "is_for_another": is_for_another,
        "closed": "" if form.is_bound else closed_because(course, form),
        "sample": course.is_sample,
        "room": "trainings",
    }
    return render(request, "trainings/enrol.html", context, status=REFUSED if form.errors else 200)


def closed_because(course, form):
    """Why nobody, or nobody without a firm, can enrol now; said before anything is typed."""
    try:
        require_registration(course, Enrolment.Door.PUBLIC)
        if "firm" not in form.fields:
            require_firm(course, None)
    except EnrolmentRefused as refusal:
        return refusal.messages[0]
    return ""


def begin(request, course, values):
    """On to the code; who signed in with this address needs none. Raises EnrolmentRefused."""
    contact = values["contact"]
    is_proved = contact in confirmed_addresses(request.user)
    if not is_proved and not throttle.may(request, "begin", key=contact):
        return throttle.too_many(request)
    with transaction.atomic():
        asked = begin_request(
            pk=values["key"],
            course=course,
            full_name=values["full_name"],
            contact=contact,
            firm=values.get("firm"),
            language=get_language(),
            is_proved=is_proved,
        )
        if is_proved:
            if not find_other_learner(asked, request.user):
                complete_request(request=asked, user=request.user)
            door.remember(request, asked)
    return redirect("trainings:enrol_code", course.slug, asked.pk)


@never_cache
@read_or_write
def enrol_code(request, slug, pk):
    """The code gives the place; afterwards the same address says what came of it."""
    rows = EnrolmentRequest.objects.select_related("course__provider", "enrolment__learner", "enrolment__course")
    asked = get_object_or_404(rows, pk=pk, course__slug=slug)
    if asked.enrolment_id and request.method != "POST":
        return result_page(request, asked)
    form = door.CodeForm(request.POST if request.method == "POST" else None)
    is_proved = asked.confirmed_at and door.is_remembered(request, asked)
    user = own_account(request, asked)
    if request.method != "POST":
        holder = find_other_learner(asked, user) if is_proved else ""
        return name_page(request, asked, holder) if holder else code_page(request, asked, form)
    if request.POST.get("go") == "resend":
        return door.send_again(request, asked, throttle.may, lambda: send_code(request=asked), request.path)
    if is_proved or door.prove(request, asked, form, throttle.may):
        holder = find_other_learner(asked, user)
        try:
            if not must_ask(request, holder):
                complete_request(request=asked, user=user, full_name=holder)
            return redirect("trainings:enrol_code", slug, pk)
        except ValidationError as refusal:
            asked.refresh_from_db()
            return code_page(request, asked, door.CodeForm(), refusals=refusal.messages, status=REFUSED)
    return code_page(request, asked, form, status=REFUSED)


def name_page(request, asked, holder):
    context = {
        "asked": asked,
        "course": asked.course,
        "holder": holder,
        "form_url": reverse("trainings:enrol", args=[asked.course.slug], query={"from": asked.pk}),
        "sample": asked.course.is_sample,
        "room": "trainings",
    }
    return render(request, "trainings/enrol_name.html", context)


def code_page(request, asked, form, *, status=200, **context):
    context |= {
        "asked": asked,
        "course": asked.course,
        "contact": contact(asked.contact),
        "key": str(asked.pk),
        "form": form,
        "needs_code": not (asked.confirmed_at and door.is_remembered(request, asked)),
        "sent": request.GET.get("sent", ""),
        "sample": asked.course.is_sample,
        "room": "trainings",
    }
    return render(request, "trainings/enrol_code.html", context, status=status)


def result_page(request, asked):
    """What came of it, for who typed the code; whoever else knows the address of this page learns nothing."""
    enrolment = asked.enrolment
    is_own = door.is_remembered(request, asked) or enrolment.learner.user_id == (request.user.pk or 0)
    state = enrolment.state_at(timezone.now())
    waiting = enrolment.course.enrolments.waiting().filter(number__lte=enrolment.number)
    context = {
        "course": asked.course,
        "is_own": is_own,
        "enrolment": enrolment,
        "state": str(state),
        "word": state.label,
        "known_as": enrolment.learner.full_name if enrolment.learner.full_name != asked.full_name else "",
        "is_live": state in Enrolment.LIVE and not asked.course.is_cancelled,
        "place": waiting.count() if is_own and state == Enrolment.State.WAITING else None,
        "token": learner_token(enrolment.learner) if is_own and enrolment.learner.address else "",
        "sample": asked.course.is_sample,
        "room": "trainings",
    }
    return render(request, "trainings/enrolled.html", context)
