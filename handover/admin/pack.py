"""The hand-over pack on the desk: the export with its progress, the checklist, the transfer of roles."""

from functools import partial

from allauth.mfa.models import Authenticator
from allauth.usersessions.models import UserSession
from django.contrib import admin
from django.contrib.auth.decorators import permission_required
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.urls import path, reverse
from django.utils.translation import get_language, gettext_lazy
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from accounts.domain import roles
from accounts.domain.access import role_labels
from accounts.domain.identity import require_same_person
from accounts.registries import waiting
from core.admin.admin import column
from core.admin.confirmation import confirm_step
from core.admin.pages import REFUSED, for_who_may, frame
from core.admin.years import jalali_year_filter
from council.models import ActionItem, Seat
from filing.admin import ReadOnlyAdmin
from handover.admin.forms import PeopleForm, RolesForm
from handover.documents.checklist import checklist_pdf
from handover.domain.successor import successor_hint
from handover.models import NetworkOfficer, RoleTransfer
from handover.services.pack.jobs import begin_export
from handover.services.roles import TRANSFER_ROLE, move_roles
from persian.jalali import today

KINDS = {
    Authenticator.Type.TOTP: gettext_lazy("authenticator app"),
    Authenticator.Type.WEBAUTHN: gettext_lazy("passkey"),
    Authenticator.Type.RECOVERY_CODES: gettext_lazy("recovery codes"),
}


def person_facts(person, *, with_tasks=True):
    """Everything about one account that matters here, never a secret of it."""
    day = today()
    offices = NetworkOfficer.objects.in_force(day).filter(user=person).select_related("network")
    facts = {
        "person": person,
        "roles": role_labels(person),
        "factors": factors_of(person),
        "sessions": UserSession.objects.filter(user=person).count(),
        "seats": list(Seat.objects.in_force(day).filter(user=person).select_related("institution")),
        "offices": list(offices),
    }
    return facts | (tasks_of(person, day) if with_tasks else {})


def factors_of(person):
    """Kind, since when, last used, of each second factor; of the key itself nothing."""
    rows = Authenticator.objects.filter(user=person).order_by("type", "pk").only("type", "created_at", "last_used_at")
    return [{"kind": KINDS.get(row.type, row.type), "since": row.created_at, "used": row.last_used_at} for row in rows]


def tasks_of(person, day):
    """Open action items of the person's seats, and the queues of their desk that are not empty."""
    items = ActionItem.objects.owned_by(person, day).filter(state=ActionItem.State.OPEN)
    items = items.select_related("meeting__year", "seat", "institution").order_by("due_on", "pk")
    return {"items": list(items), "queues": [item for item in waiting.items_for(person) if item.count]}


READ = "handover.read_pack"


def to_last_steps():
    return redirect(reverse("admin:handover_overview", query={"show": "finish"}))


@for_who_may(READ)
def pack_page(request):
    """POST asks the worker for an export, whose progress the Handover screen shows."""
    if request.method == "POST":
        begin_export(by=request.user)
    return to_last_steps()


@require_safe
@permission_required(READ, raise_exception=True)
@never_cache
def checklist(request):
    """The checklist of today in the language of the page."""
    response = HttpResponse(checklist_pdf(), content_type="application/pdf")
    name = f"handover-checklist-{today().isoformat()}-{get_language()}.pdf"
    response.headers["Content-Disposition"] = f'attachment; filename="{name}"'
    return response


@for_who_may(TRANSFER_ROLE)
@never_cache
def transfer_roles(request):
    """First the two people, then what is known of both and which roles; POST moves them, once it is confirmed."""
    chosen = request.GET if "leaving" in request.GET else None
    people = PeopleForm(request.POST if request.method == "POST" else chosen)
    if not people.is_valid():
        context = frame(request, RoleTransfer, title=_("Transfer roles"), form=people, step=1)
        return render(request, "admin/handover/roles.html", context, status=REFUSED if people.is_bound else 200)
    who = people.cleaned_data
    facts = {"leaving": person_facts(who["leaving"]), "arriving": person_facts(who["arriving"], with_tasks=False)}

    def save(form: RolesForm) -> list[str]:
        require_same_person(who["arriving"], who["arriving"].full_name, form.cleaned_data["same_person"])
        return move_roles(**who, groups=form.cleaned_data["groups"], by=request.user)

    def done(names: list[str]) -> str:
        shown = _(", ").join(str(roles.word(name)) for name in names)
        return _("%(roles)s transferred from %(leaving)s to %(arriving)s.") % {"roles": shown, **who}

    return confirm_step(
        request,
        model=RoleTransfer,
        title=_("Transfer roles"),
        form_class=partial(RolesForm, choices=choices_of(who["leaving"])),
        initial=people.data.dict(),
        save=save,
        done=done,
        back=to_last_steps().url,
        context=facts | {"step": 2, "successor_hint": successor_hint()},
        template="admin/handover/roles.html",
    )


def choices_of(leaving):
    names = leaving.groups.order_by("name").values_list("name", flat=True)
    return [(name, roles.word(name)) for name in names]


@admin.register(RoleTransfer)
class RoleTransferAdmin(ReadOnlyAdmin):
    """What passed on, as a list; the pages of the pack stand beside it."""

    list_display = ["at", "leaving", "arriving", "shown_role", "by"]
    list_columns = ["leaving", "arriving", "shown_role", "by", "at"]
    list_filter = [jalali_year_filter("at")]
    list_select_related = ["leaving", "arriving", "by"]
    fields = ["at", "leaving", "arriving", "shown_role", "by"]
    readonly_fields = ["shown_role"]
    own_pages = [
        path("pack/", pack_page, name="handover_pack"),
        path("pack/checklist.pdf", checklist, name="handover_checklist"),
        path("pack/roles/", transfer_roles, name="handover_roles"),
    ]

    def get_queryset(self, request):
        return super().get_queryset(request).visible_to(request.user)

    shown_role = column(gettext_lazy("role"), "group", roles.word)
