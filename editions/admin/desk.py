"""Preparing and freezing on the desk: what is still missing, each with where to mend it or a word in its place."""

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db import transaction
from django.http import Http404
from django.shortcuts import render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from actionplans.registries.measures import awaiting_totals
from core.admin.actions import Action, Actions
from core.admin.pages import for_who_may, framed
from council.models import ProgramYear
from editions.admin.publication import propose_action, publication_context
from editions.admin.undoing import UNDO_PAGES, require_draft
from editions.domain.todo import tasks_of
from editions.models import EditionJob, EditionNote, YearEdition
from editions.services import begin_edition, remove_note, write_note
from editions.services.freezing_jobs import begin_freezing
from editions.services.preparing import renewed
from persian.digits import localised
from persian.forms import NormalisedCharField
from post.tasks.leases import page_of
from reports.views.pages.year.status import awaits_closing

LONGEST = 2000


def area(rows=2):
    return forms.Textarea({"rows": rows})


class ErratumForm(forms.Form):
    """What the next edition corrects; nothing for a year's first one."""

    erratum = NormalisedCharField(
        label=gettext_lazy("What is corrected and why"),
        max_length=LONGEST,
        widget=area(3),
        help_text=gettext_lazy("Public on both versions’ pages. Say which figure was wrong, why, and what it is now."),
    )
    erratum_en = NormalisedCharField(
        label=gettext_lazy("English version"), max_length=LONGEST, required=False, widget=area(3)
    )


class NoteForm(forms.Form):
    """A word on one subject; its prefix keeps the forms of a page apart, which are sent together.

    What nobody touched asks for nothing, and neither does a subject of which nothing is said yet.
    """

    reason = NormalisedCharField(label=gettext_lazy("Reason (public)"), max_length=LONGEST, widget=area())
    corrective_action = NormalisedCharField(
        label=gettext_lazy("Corrective action (public)"), max_length=LONGEST, widget=area()
    )

    def __init__(self, *args, task, **kwargs):
        self.task, note, told = task, task.note, task.proposed
        self.about = task.text
        initial = {
            "reason": note.reason if note else told.get("obstacle", ""),
            "corrective_action": note.corrective_action if note else told.get("corrective_action", ""),
        }
        options = {"initial": initial, "prefix": name_of(task), "empty_permitted": True}
        super().__init__(*args, **options, use_required_attribute=False, **kwargs)
        if task.kind == EditionNote.Kind.UNVERIFIED:
            del self.fields["corrective_action"]

    def has_changed(self):
        is_needed = self.task.is_done and not self.task.is_optional
        return super().has_changed() and (is_needed or any(map(self.typed, self.fields)))

    @property
    def is_cleared(self):
        """Whether a saved optional note was emptied, which removes it."""
        return self.task.is_done and self.task.is_optional and not any(map(self.typed, self.fields))

    def typed(self, name):
        return (self[name].data or "").strip()

    def said(self):
        """The valid form's words; None where there are none. A proposal is one when it is left as it was, complete."""
        if self.has_changed():
            return self.cleaned_data
        is_proposal = not self.task.is_done and all(map(self.typed, self.fields))
        return {name: self.initial[name] for name in self.fields} if is_proposal else None


def name_of(task):
    return f"{task.kind}:{task.subject}"


class EditionChoice(forms.ModelChoiceField):
    def label_from_instance(self, edition):
        return f"{edition} · {edition.sha256[:16]}…"


class ProposeForm(forms.Form):
    edition = EditionChoice(label=gettext_lazy("Annual report"), queryset=YearEdition.objects.none())

    def __init__(self, *args, user, **kwargs):
        super().__init__(*args, **kwargs)
        frozen = YearEdition.objects.visible_to(user).to_publish()
        self.fields["edition"].queryset = frozen.select_related("year").order_by("year__year", "number")
        self.fields["edition"].empty_hint = gettext_lazy("No final annual report is awaiting publication.")


FREEZE = "editions.freeze_edition"
frame = framed(YearEdition)


@for_who_may(FREEZE)
def edition_prepare(request, year):
    """The list of what is missing; POST begins an edition, writes a note, freezes, or gives up.

    Freezing is the worker's: the page may be left and found again. Some twenty queries, whatever the list's length.
    """
    year = ProgramYear.objects.filter(year=year).first()
    if year is None:
        raise Http404
    if undo_page := UNDO_PAGES.get(request.POST.get("act") or request.GET.get("act")):
        return undo_page(request, year)
    page = Page(request, year)
    steps = {"begin": page.begin, "note": page.note, "freeze": page.freeze}
    preparing = [Action(name, "", perform=step) for name, step in steps.items()]
    actions = Actions(request, [*preparing, propose_action(request, year)])
    if response := actions.dispatch(request.path):
        return response
    context = page.context() | {"refused_words": actions.refusals}
    if context["may_take_back"] and not page.draft:
        context["publication"] = publication_context(request, page.frozen[0])
    return page_of(render(request, "admin/editions/prepare.html", context, status=actions.status), page.job)


class Page:
    """What one request shows and does: the draft with its tasks and forms, or the form that begins one."""

    def __init__(self, request, year):
        self.request, self.year = request, year
        editions = list(year.editions.defer("document").select_related("taken_back").order_by("-number"))
        self.draft = next((renewed(row) for row in editions if not row.is_frozen), None)
        self.frozen = [row for row in editions if row.is_frozen]
        self.job = EditionJob.objects.filter(edition__year=year).order_by("-pk").first()
        unpublished = editions[0] if editions and not editions[0].published_at else None
        self.erratum = ErratumForm(initial={name: getattr(unpublished, name, "") for name in ErratumForm.base_fields})
        self.read_tasks()

    def read_tasks(self):
        self.tasks = tasks_of(self.draft) if self.draft else []
        self.forms = {name_of(task): self.form_of(task) for task in self.tasks if task.kind}

    def form_of(self, task):
        """Bound to what was sent of it: whichever button was pressed, the page comes back with all that was typed."""
        is_sent = f"{name_of(task)}-reason" in self.request.POST
        return NoteForm(self.request.POST if is_sent else None, task=task)

    def wrong_forms(self):
        return [form for form in (self.erratum, *self.forms.values()) if form.errors]

    def require_valid(self):
        if self.wrong_forms():
            raise ValidationError([])  # the forms show their own errors

    def begin(self):
        said = {}
        if self.frozen:
            self.erratum = ErratumForm(self.request.POST)
            self.require_valid()
            said = self.erratum.cleaned_data
        edition = begin_edition(year=self.year, by=self.request.user, **said)
        messages.success(self.request, _("%(edition)s is being prepared.") % {"edition": edition})

    def note(self):
        """Keep the words on all subjects that stand in the fields, or none of them."""
        if not self.keep():
            raise ValidationError(_("There were no changes to save."))
        messages.success(self.request, _("Saved."))

    def keep(self):
        """How many words were kept, proposals that stand in the boxes among them. Raises ValidationError."""
        require_draft(self.draft)
        sent = [form for form in self.forms.values() if form.is_bound]
        is_reworded = self.bind_erratum()
        self.require_valid()
        cleared = [form.task for form in sent if form.is_cleared]
        said = [(form.task, form.said()) for form in sent]
        said = [(task, words) for task, words in said if words]
        with transaction.atomic():
            for task, words in said:
                write_note(edition=self.draft, kind=task.kind, subject=task.subject, by=self.request.user, **words)
            for task in cleared:
                remove_note(edition=self.draft, kind=task.kind, subject=task.subject)
            if is_reworded:
                begin_edition(year=self.year, by=self.request.user, **self.erratum.cleaned_data)
        return len(said) + len(cleared) + is_reworded

    def bind_erratum(self):
        """Whether the draft's erratum was sent with other words."""
        if not (self.frozen and "erratum" in self.request.POST):
            return False
        self.erratum = ErratumForm(self.request.POST, initial=self.erratum.initial)
        return self.erratum.has_changed()

    def freeze(self):
        """What stands in the boxes is kept first, as whoever freezes has it before them."""
        if self.keep():
            self.read_tasks()
        begin_freezing(edition=self.draft, by=self.request.user)

    def context(self):
        rows = [(task, self.forms.get(name_of(task))) for task in self.tasks]
        open_rows = [pair for pair in rows if not pair[0].is_done]
        return frame(
            self.request,
            title=_("Annual report %(year)s") % {"year": localised(self.year.year)},
            year=self.year,
            draft=self.draft,
            awaiting_totals=awaiting_totals(self.year) if self.draft else [],
            awaits_closing=awaits_closing(self.year),
            frozen=self.frozen,
            may_take_back=bool(self.frozen) and self.year.editions.to_publish().filter(pk=self.frozen[0].pk).exists(),
            job=self.job,
            states=EditionJob.State,
            open_rows=[pair for pair in open_rows if not pair[0].is_optional],
            optional_rows=[pair for pair in open_rows if pair[0].is_optional],
            done_rows=[pair for pair in rows if pair[0].is_done],
            erratum=self.erratum,
            wrong_forms=self.wrong_forms(),
        )
