"""The To do items about the backup key, and the page on which it is typed back from its paper."""

from django import forms
from django.conf import settings
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _
from django.views.decorators.debug import sensitive_post_parameters

from accounts.models import User
from accounts.registries.waiting import Kind, WaitingItem
from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may, frame
from core.command_name import COMMAND
from core.hosting import is_hosted
from ops.backups import MAY_BACK_UP
from ops.backups.keys import is_same_key
from ops.backups.paper import is_paper_check_due, record_paper_check

CHECK_PAPER = _("Check the backup key on your paper")
WHY_PAPER = _("If this portal’s disk is lost, no backup opens without that paper.")


class PaperForm(forms.Form):
    key = forms.CharField(
        label=_("The key on your paper"),
        strip=False,
        widget=forms.TextInput({"dir": "ltr", "autocomplete": "off", "autocapitalize": "off", "spellcheck": "false"}),
    )

    def clean_key(self) -> str:
        typed: str = self.cleaned_data["key"]
        if not is_same_key(typed, settings.BACKUP_KEY):
            text = gettext("This is not the present key. Check what you typed. If the paper is wrong, write a new one.")
            raise ValidationError(text, code="wrong_key")
        return typed


def waiting_items(user: User) -> list[WaitingItem]:
    """No query."""
    if not user.has_perm(MAY_BACK_UP):
        return []
    if is_key_missing():
        return [WaitingItem(1, gettext("Set a backup key"), help_url(), why_key(), is_task=False, kind=Kind.LATE)]
    if settings.BACKUP_KEY and is_paper_check_due(settings.BACKUP_KEY):
        url = reverse("admin:check_backup_key")
        return [WaitingItem(1, str(CHECK_PAPER), url, str(WHY_PAPER), is_task=False, kind=Kind.LATE)]
    return []


def is_key_missing() -> bool:
    """A hosting platform cannot decline: without a key, no backup leaves its disk."""
    has_plain_copies = bool(settings.BACKUP_COPY) and not settings.BACKUP_UNENCRYPTED
    return not settings.BACKUP_KEY and (is_hosted() or has_plain_copies)


def why_key() -> str:
    if is_hosted():
        return gettext("Without a key, no backup can be downloaded.")
    return gettext("Whoever has the second copy can read all the data and passwords.")


def help_url() -> str:
    return f"{reverse('admin:help_page', args=['backups'])}#{'hosting' if is_hosted() else 'key'}"


@sensitive_post_parameters("key")
@for_who_may(MAY_BACK_UP)
def check_paper(request: HttpRequest) -> HttpResponse:
    """Never shows the key: with it, a stolen session could open a downloaded backup."""
    if not settings.BACKUP_KEY:
        return redirect(help_url())
    return confirm_step(
        request,
        title=CHECK_PAPER,
        consequences=[WHY_PAPER, _("Find the paper, and type the key from it. You will be asked again in a year.")],
        details="admin/backup_key_lost.html",
        form_class=PaperForm,
        save=lambda _form: record_paper_check(settings.BACKUP_KEY),
        button=_("Check the key"),
        done=_("The key on your paper is right."),
        back=reverse("admin:index"),
        context=frame(request, is_hosted=is_hosted(), command=f"{COMMAND} setup --existing key"),
    )
