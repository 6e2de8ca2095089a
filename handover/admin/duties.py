"""The forms of tasks and officers, and the steps that hand a task over."""

from django import forms
from django.contrib import admin
from django.contrib.auth.context_processors import PermWrapper
from django.http import Http404, HttpRequest
from django.shortcuts import get_object_or_404
from django.template.loader import render_to_string
from django.urls import path, reverse
from django.utils.translation import gettext_lazy

from accounts.admin.invitation_page import warn_if_locked_out
from accounts.notifications.invitations import tell_appointed
from accounts.services.identity import account_for
from core.admin.actions import Action
from core.admin.admin import WorkingDaysAdmin, column
from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may
from core.admin.replaced_pages import ReplacedListAdmin, replaced_by
from core.admin.tabs import period_tabs
from core.forms.public import PUBLIC_TEXTS
from council.admin.base import ClosingAdmin, CouncilAdmin
from filing.services import record_change
from filing.versions import revalidate_on_refusal
from handover import services
from handover.admin.forms import OfficerForm
from handover.models import Duty, NetworkOfficer
from handover.services.duties import TRANSFER, wrong_state
from persian.jalali import format_day, today

STEPS = {
    "begin": (
        gettext_lazy("Start working jointly"),
        services.start_shadowing,
        Duty.State.PLANNED,
        Duty.State.SHADOWING,
    ),
    "transfer": (gettext_lazy("Hand over"), services.transfer_duty, Duty.State.SHADOWING, Duty.State.TRANSFERRED),
}
EFFECTS = {
    "begin": gettext_lazy("From today, the task’s current owner and %(network)s do it together."),
    "transfer": gettext_lazy("%(network)s is asked to accept the task. Only the network can return it."),
}
DONE = {
    "begin": gettext_lazy("“%(duty)s” will be done jointly from today."),
    "transfer": gettext_lazy("“%(duty)s” has been handed over and is awaiting acceptance by %(network)s."),
}
OPEN = [Duty.State.PLANNED, Duty.State.SHADOWING]


def overdue_duties(day):
    """Not handed over, and the day is past."""
    return Duty.objects.filter(state__in=OPEN, due_on__lt=day)


def returned_duties():
    """Came back from the receiver, and were not handed over again."""
    return Duty.objects.filter(state=Duty.State.SHADOWING).exclude(returned_because="")


WAITS = {"overdue": lambda: overdue_duties(today()), "returned": returned_duties}


@for_who_may(TRANSFER)
def duty_step(request, pk, act):
    """Confirm one step of the giver, who cannot undo it."""
    if act not in STEPS:
        raise Http404
    title, service, before, after = STEPS[act]
    duty = get_object_or_404(Duty.objects.visible_to(request.user).select_related("receiver"), pk=pk)
    names = {"duty": duty, "network": duty.receiver}

    def check():
        if duty.state != before:
            raise wrong_state(duty, after)

    return confirm_step(
        request,
        model=Duty,
        title=title,
        subject=duty,
        consequences=[EFFECTS[act] % names],
        form_class=forms.Form,
        check=check,
        perform=lambda: service(duty=duty, by=request.user),
        is_final=True,
        back=reverse("admin:handover_overview"),
        done=DONE[act] % names,
    )


@admin.register(NetworkOfficer)
class NetworkOfficerAdmin(CouncilAdmin, admin.ModelAdmin):
    """Who acts for a network. Nobody is deleted: an office ends on a day."""

    list_display = ["network", "user", "role", "shown_from", "shown_to"]
    list_columns = ["user", "role", "network", "shown_from", "shown_to"]
    list_filter = [period_tabs("valid_to"), "network", "role"]
    list_select_related = ["network", "user"]
    search_fields = ["user__full_name", "network__name"]
    form = OfficerForm
    actions = None
    fixed = ["network", "user"]
    never = ("delete",)

    def get_fields(self, request, obj=None):
        person = ["user"] if obj else ["person", "full_name", "same_person"]
        return ["network", *person, "role", ("valid_from", "valid_to")]

    def get_form(self, request, obj=None, **kwargs):
        form = super().get_form(request, obj, **kwargs)
        form.by = request.user
        return form

    def save_model(self, request, obj, form, change):
        if not change:
            data = form.cleaned_data
            with revalidate_on_refusal():
                obj.user = account_for(
                    address=data["person"],
                    full_name=data["full_name"],
                    same_person=data["same_person"],
                    by=request.user,
                )
                services.appoint_officer(officer=obj, by=request.user)
            warn_if_locked_out(request, obj.user)
            return
        super().save_model(request, obj, form, change)
        record_change(obj, by=request.user, old=form.initial["role"], new="ended" if obj.valid_to else obj.role)
        if obj.valid_to and "valid_to" in form.changed_data:
            text = gettext_lazy("Your last day as a representative of %(network)s is %(day)s.")
            tell_appointed(obj.user, lambda: text % {"network": obj.network, "day": format_day(obj.valid_to)})

    shown_from = column(gettext_lazy("start date"), "valid_from", format_day)
    shown_to = column(gettext_lazy("end date"), "valid_to", format_day)


class DutyForm(forms.ModelForm):
    hides_optional = ("holder",)  # this or the seat is required


@admin.register(Duty)
class DutyAdmin(ReplacedListAdmin, WorkingDaysAdmin, ClosingAdmin, CouncilAdmin):
    public_hint = PUBLIC_TEXTS
    form = DutyForm
    working_days = ("due_on",)
    list_screen = "admin:handover_overview"
    search_fields = ["title", "title_en"]  # for the search in the header
    opens_on_record = True
    help_page = "handover"
    list_tones = {Duty.State.PLANNED: "stop", Duty.State.ACCEPTED: "fine"}
    fields = ["title", ("holder", "holder_seat"), ("receiver", "due_on"), "title_en"]
    record_fieldsets = [
        (gettext_lazy("Details"), {"fields": ["holder", "holder_seat", "receiver", "due_on"]}),
        (gettext_lazy("Progress"), {"fields": ["shadowing_on", "transferred_on", "accepted_on", "returned_because"]}),
    ]
    own_pages = [
        path("board/", replaced_by(list_screen), name="handover_board"),
        path("<int:pk>/step/<slug:act>/", duty_step, name="handover_step"),
    ]

    def get_queryset(self, request):
        return super().get_queryset(request).visible_to(request.user)

    shown_owner = column(gettext_lazy("Current owner"), "owner_name", str)
    shown_giver = column(gettext_lazy("Previous owner"), "giver_name", str)

    def get_record_fieldsets(self, request, obj):
        if obj.state != Duty.State.ACCEPTED:
            return self.record_fieldsets
        details = (gettext_lazy("Details"), {"fields": ["shown_owner", "shown_giver", "due_on"]})
        return [details, *self.record_fieldsets[1:]]

    def record_notes(self, request: HttpRequest, obj: Duty | None) -> list[str]:
        if obj is None or obj.state != Duty.State.TRANSFERRED:
            return []
        return [render_to_string("admin/handover/awaits_officer.html", {"perms": PermWrapper(request.user)})]

    def record_actions(self, request: HttpRequest, obj: Duty) -> list[Action]:
        for name, (title, _service, before, _after) in STEPS.items():
            if obj.state == before:
                url = reverse("admin:handover_step", args=[obj.pk, name])
                return [Action(name, title, url=url, permission=TRANSFER, is_primary=True)]
        return []

    def has_delete_permission(self, request, obj=None):
        """What was begun is part of the hand-over's story."""
        is_free = obj is None or obj.state == Duty.State.PLANNED
        return is_free and super().has_delete_permission(request, obj)

    def save_model(self, request, obj, form, change):
        if change:
            return super().save_model(request, obj, form, change)
        return services.add_duty(duty=obj, by=request.user)

    def delete_model(self, request, obj):
        record_change(obj, by=request.user, old=obj.state, new="deleted")
        super().delete_model(request, obj)
