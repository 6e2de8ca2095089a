"""The desk of a firm: where it stands, what is asked of it, its profile, its reviewed data, its way out."""

from dataclasses import dataclass
from functools import partial, wraps

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.db.models import Q
from django.http import Http404
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.timezone import localdate
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from accounts.views.guards.closed_forms import closed_form
from core.admin.confirmation import confirm_step
from core.admin.pages import REFUSED, read_or_write
from core.forms.errors import refusal_in, refusal_told
from filing.versions import TRIES, RowChanged
from members.domain.differences import diff_rows
from members.domain.superseded import find_successor
from members.models import Capability, Firm, FirmChange, FirmReview
from members.services import answers, changes, leaving, profile, rejoining
from members.services.milestones import list_milestones
from members.views.desk.forms import AnswerForm, ChangeForm, LeaveForm, MessageForm, ProfileForm, ReviewedNowForm


def own_firm(view):
    """The view gets the firm in the place of its tracking code. 404 for another's firm; never cached."""

    @never_cache
    @login_required
    @wraps(view)
    def guarded(request, tracking, *args, **kwargs):
        firm = Firm.objects.of(request.user).filter(tracking_code=tracking).first()
        return view(request, firm, *args, **kwargs) if firm else no_access(request, tracking)

    return guarded


def no_access(request, tracking):
    """A merged record leads to its successor, and a former colleague is told why. Others find nothing."""
    if survivor := Firm.objects.of(request.user).filter(merged_records__tracking_code=tracking).first():
        if request.method == "POST":
            back = reverse("members:desk_firm", args=[survivor.tracking_code])
            return closed_form(request, _("This record was merged into another one."), back=back)
        return redirect(request.get_full_path().replace(tracking, survivor.tracking_code, 1))
    own = Q(firm__tracking_code=tracking) | Q(firm__merged_records__tracking_code=tracking)
    if not request.user.representations.filter(own).exists():
        raise Http404
    return render(request, "members/desk/former.html", {"room": "members"}, status=404)


def posted(request):
    """What was sent, be it nothing; None when the page is only opened."""
    return request.POST if request.method == "POST" else None


Act = FirmReview.Act


@dataclass
class Branch:
    """One branch of the tree of capabilities, with the boxes of what is in it."""

    name: str
    boxes: list
    is_open: bool


def last_word(firm, steps):
    """What the firm was told last, if it has the next word: the review that asked or rejected."""
    wanted = {Firm.State.MORE_INFORMATION: Act.ASKED, Firm.State.REJECTED: Act.REJECTED}.get(firm.state)
    return next((step for step in reversed(steps) if step.act == wanted), None)


def open_change(firm):
    """The change that waits for review with its rows, or None."""
    change = firm.changes.filter(state=FirmChange.State.PENDING).first()
    if change:
        change.rows = diff_rows(change)
    return change


def branches(form):
    """The boxes of the form's capabilities by branch; a branch with a ticked box stands open. One query."""
    rows = {row.pk: row for row in Capability.objects.all()}
    found = {}
    for box in form["capabilities"]:
        row = rows.get(getattr(box.data["value"], "value", box.data["value"]))
        if row:
            found.setdefault(root_of(row, rows).pk, []).append(box)
    return [
        Branch(str(rows[pk]), boxes, any(box.data["selected"] for box in boxes))
        for pk, boxes in sorted(found.items(), key=lambda pair: (rows[pair[0]].order, rows[pair[0]].sort_text))
    ]


def root_of(row, rows):
    while row.parent_id in rows:
        row = rows[row.parent_id]
    return row


def show(request, firm, name, *, status=200, **context):
    """One page of the desk; ``here`` marks it in the desk's own menu."""
    context |= {"room": "members", "firm": firm, "here": name}
    return render(request, f"members/desk/{name}.html", context, status=status)


def form_step(request, firm, name, context, **step):
    """``confirm_step`` with the template and context that ``show`` would use. By default it returns to itself."""
    context |= {"room": "members", "firm": firm, "here": name}
    return confirm_step(request, template=f"members/desk/{name}.html", context=context, back=request.path, **step)


@require_safe
@never_cache
@login_required
def desk_choose(request):
    """A firm's people have one home page. Anybody else is told how a firm gets here."""
    if Firm.objects.of(request.user).exists():
        return redirect("accounts:home")
    return render(request, "members/desk/choose.html", {"room": "members"})


@require_safe
@own_firm
def desk_firm(request, firm):
    return overview(request, firm)


def overview(request, firm, *, status=200, form=None):
    """The firm's state, what is asked, and its history as it was told."""
    steps = list(firm.reviews.all())
    days = {milestone.step: milestone.day for milestone in list_milestones(firm)}
    for step in steps:
        step.other_day = days[step] if step in days and days[step] != localdate(step.at) else None
    if form is None and firm.state == Firm.State.MORE_INFORMATION:
        form = AnswerForm(by=request.user)
    if form is None and firm.state in (Firm.State.REJECTED, Firm.State.LEFT):
        form = MessageForm()
    return show(
        request,
        firm,
        "overview",
        status=status,
        form=form,
        is_closed=firm.state not in (Firm.State.MORE_INFORMATION, Firm.State.REJECTED, Firm.State.LEFT),
        is_superseded=find_successor(firm) is not None,
        steps=steps,
        asked=last_word(firm, steps),
        change=open_change(firm),
    )


@require_POST
@own_firm
def desk_list(request, firm):
    """One press lists a firm that nobody finds yet; the Profile tab switches on and off."""
    name, is_on = request.POST.get("consent", "is_listed"), request.POST.get("is_on") != "no"
    if name not in profile.SWITCHES:
        raise Http404
    with refusal_told(request):
        profile.switch(firm=firm, name=name, is_on=is_on, by=request.user)
        words = (
            profile.SWITCHES[name]
            if is_on
            else _("You switched off “%(consent)s”") % {"consent": profile.SWITCHES[name]}
        )
        messages.success(request, f"{words}.")
    return redirect("members:account_profile", firm.tracking_code)


@require_POST
@own_firm
def desk_answer(request, firm):
    """What a reviewer asked for goes back to the queue."""
    form = AnswerForm(request.POST, request.FILES, by=request.user)
    if form.is_valid():
        facts = {"message": form.cleaned_data["message"], "documents": form.documents()}
        with refusal_in(form, at_fields=True):
            answers.send_answer(firm=firm, by=request.user, **facts)
            messages.success(request, _("Thank you. Your reply was sent to the reviewers."))
            return redirect("members:desk_firm", firm.tracking_code)
    firm.refresh_from_db()
    return overview(request, firm, status=REFUSED, form=form)


@require_POST
@own_firm
def desk_apply_again(request, firm):
    """A rejected firm applies again; a former member applies to rejoin."""
    form = MessageForm(request.POST)
    apply = rejoining.ask_to_rejoin if firm.state == Firm.State.LEFT else answers.apply_again
    if form.is_valid():
        with refusal_in(form, at_fields=True):
            apply(firm=firm, by=request.user, **form.cleaned_data)
            messages.success(request, _("Your new application was sent to the reviewers."))
            return redirect("members:desk_firm", firm.tracking_code)
    firm.refresh_from_db()
    return overview(request, firm, status=REFUSED, form=form)


@read_or_write
@own_firm
def desk_profile(request, firm):
    """What the firm keeps itself: saved at once, public at once as far as it agrees."""
    return edit(request, firm, ProfileForm, "profile", may_edit=firm.state not in profile.CLOSED)


def edit(request, firm, form_class, name, *, may_edit=True):
    """A versioned form of the firm; who lost a race by a hair is asked again with the other's values beside theirs."""
    if request.method != "POST" or not may_edit:
        return form_page(request, firm, form_class(instance=firm), name, may_edit, 409 if request.POST else 200)
    for _try in range(TRIES):
        form = form_class(request.POST, instance=Firm.objects.get(pk=firm.pk))
        if not form.is_valid():
            break
        try:
            profile.save_profile(form)
        except RowChanged:
            continue
        messages.success(request, _("Saved."))
        return redirect(request.path)
    firm.refresh_from_db()
    return form_page(request, firm, form, name, may_edit, REFUSED)


def form_page(request, firm, form, name, may_edit, status):
    extra = {"branches": branches(form)} if "capabilities" in form.fields else {}
    return show(request, firm, name, status=status, form=form, may_edit=may_edit, is_closed=not may_edit, **extra)


@read_or_write
@own_firm
def desk_change(request, firm):
    """Reviewed fields: in place while nothing was accepted, else as a change that a reviewer sees first."""
    if firm.state in profile.UNREVIEWED:
        return edit(request, firm, ReviewedNowForm, "change")
    change = open_change(firm)
    may_edit = firm.state == Firm.State.ACTIVE and not change
    ask = partial(changes.ask_change, firm=firm, by=request.user)
    return form_step(
        request,
        firm,
        "change",
        {"change": change, "may_edit": may_edit, "is_closed": not may_edit},
        # A copy: validation writes what was typed into its row, which the page still shows as accepted.
        form_class=partial(ChangeForm, instance=Firm.objects.get(pk=firm.pk)),
        save=lambda form: ask(values=form.values(), reason=form.cleaned_data["reason"]),
        done=_("Your change is awaiting review. The public page will not change until then."),
    )


@require_POST
@own_firm
def desk_change_withdraw(request, firm, pk):
    change = get_object_or_404(FirmChange.objects.filter(firm=firm), pk=pk)
    with refusal_told(request):
        changes.withdraw_change(change=change, by=request.user)
        messages.success(request, _("The change was withdrawn."))
    return redirect("members:desk_change", firm.tracking_code)


@read_or_write
@own_firm
def desk_leave(request, firm):
    """Leaving the cluster, confirmed by the firm's typed name."""
    may_leave = Firm.State.LEFT in Firm.TRANSITIONS[firm.state]
    return form_step(
        request,
        firm,
        "leave",
        {"may_leave": may_leave, "is_closed": not may_leave},
        form_class=partial(LeaveForm, firm=firm),
        save=lambda form: leaving.leave_cluster(firm=firm, by=request.user, reason=form.cleaned_data["reason"]),
        done=_("The firm has left the cluster. Its data is retained but is no longer public."),
        success_url=reverse("members:desk_firm", args=[firm.tracking_code]),
    )
