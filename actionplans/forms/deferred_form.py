"""The question that every proposal form asks before it replaces a deferred change."""

from collections.abc import Iterable

from django import forms
from django.utils.html import format_html
from django.utils.translation import gettext as _

from accounts.models import User
from actionplans.models import ActionPlan, PlanProposal
from actionplans.services.amendments import discard_deferred_changes
from actionplans.services.proposals import deferred_changes
from core.admin.record_parts import admin_url


class DeferredChangesForm(forms.Form):
    """A page that places its fields itself includes ``admin/actionplans/deferred.html``."""

    deferred: tuple[PlanProposal, ...] = ()

    def ask_about_deferred(self, plans: Iterable[ActionPlan], *, agreed: int | None = None) -> None:
        """Add a checkbox for each deferred change of these plans. ``agreed``: the one that is being proposed again."""
        rows = deferred_changes().filter(plan__in=list(plans))
        self.deferred = tuple(rows.select_related("plan__year", "decision__agenda_item__meeting__year"))
        for row in self.deferred:
            label = _("Discard the change to %(plan)s that was left undecided at %(meeting)s")
            self.fields[f"discard_{row.pk}"] = forms.BooleanField(
                label=label % {"plan": row.plan, "meeting": row.decision.agenda_item.meeting},
                help_text=format_html(
                    '{} <a href="{}" target="_blank" rel="noopener">{}</a>',
                    _("A plan can have only one open proposal."),
                    admin_url(row.plan),
                    _("To keep it, propose it again from the plan’s page (opens in a new tab)"),
                ),
                required=False,
                initial=row.pk == agreed,
            )

    def require_consent(self, plans: Iterable[ActionPlan]) -> None:
        """Called in ``clean()``, once it is known which plans the proposal changes."""
        self.ask_about_deferred(plans)
        for row, box in self.deferred_boxes:
            if not box.data:
                text = _("%(plan)s has a deferred change. Confirm that it is discarded, or have it decided first.")
                self.add_error(None, text % {"plan": row.plan})

    @property
    def deferred_boxes(self) -> list[tuple[PlanProposal, forms.BoundField]]:
        return [(row, self[f"discard_{row.pk}"]) for row in self.deferred]

    def discard_deferred(self, by: User) -> None:
        """Call it in the transaction that saves the new proposal, before any plan is locked."""
        discard_deferred_changes(proposals=self.deferred, by=by)
