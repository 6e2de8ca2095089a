"""The admin page on which a cluster chooses its modules."""

from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.domain.current_user import signed_in_user
from cluster_portal.context import cluster_of
from cluster_portal.setting_page import setting_page
from core import modules
from core.admin.pages import for_who_may
from core.forms.confirming import bind_tick
from council.services.modules import switch_modules


class ModulesForm(forms.Form):
    """Only what the user changed is saved, so a page that was left open does not undo a colleague's choice."""

    hides_optional = True

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for key, module in modules.registered().items():
            self.fields[key] = forms.BooleanField(
                label=module.title,
                help_text=module.description,
                required=False,
                initial=modules.is_on(key),
                show_hidden_initial=True,
            )
        self.choices = {key: bool(self[key].data) for key in self.changed_data} if self.is_bound else {}
        self.unfinished = unfinished_work([key for key, is_on in self.choices.items() if not is_on])
        if self.unfinished:
            self.fields["confirmed"] = forms.BooleanField(
                label=_("Switch off anyway"),
                error_messages={"required": _("Nothing was saved. Finish this work first, or tick the box.")},
            )
            bind_tick(self, "confirmed", self.unfinished)


def unfinished_work(keys: list[str]) -> list[tuple[str, int]]:
    """What people still wait on in those of these modules that are on: pairs of a label and a count."""
    counters = [pair for key in keys if modules.is_on(key) for pair in modules.registered()[key].unfinished]
    return [(label, number) for label, count in counters if (number := count())]


@for_who_may("council.change_cluster")
def choose_modules(request: HttpRequest) -> HttpResponse:
    cluster = cluster_of(request)
    has_chosen = cluster is not None and cluster.modules is not None
    return setting_page(
        request,
        title=_("Modules"),
        form_class=ModulesForm,
        save=lambda form: switch_modules(choices=form.choices, by=signed_in_user(request)),
        done=_("The modules were saved."),
        success_url=reverse("admin:modules" if has_chosen else "admin:index"),
        template="admin/modules.html",
    )
