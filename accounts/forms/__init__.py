"""The user forms of administrators. The pages of the account itself have theirs in ``sign_in_forms``."""

from typing import Any

from django import forms
from django.contrib.auth.forms import AdminPasswordChangeForm
from django.contrib.auth.models import Group
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils.html import format_html
from django.utils.text import capfirst
from django.utils.translation import gettext

from accounts.domain import roles
from accounts.domain.access import is_last_administrator
from accounts.domain.identity import require_same_person
from accounts.domain.verified_addresses import can_get_code, proved_addresses
from accounts.forms.same_person import SamePersonForm, UnaskedInput
from accounts.models import User, placeholder_address
from accounts.notifications.letters import notify
from accounts.services.mistyped_address import has_lasting_credentials, last_verified_address
from accounts.services.sessions import end_sessions
from core.governance import gettext_lazy as _
from persian.direction import contact
from persian.forms import NormalisedCharField
from persian.jalali import format_moment
from persian.text import search_key

VERBS = {"add": _("add"), "change": _("change"), "delete": _("delete"), "view": _("view")}


class RoleField(forms.ModelMultipleChoiceField):
    """The roles in the user's language, each with what it is for."""

    widget = forms.CheckboxSelectMultiple

    def label_from_instance(self, group):
        name = capfirst(roles.word(group.name))
        about = roles.DESCRIPTIONS.get(group.name)
        return f"{name}: {about}" if about else name


class PlaceholderEmailInput(forms.EmailInput):
    """Shows an account's placeholder address as an empty box."""

    def format_value(self, value: Any) -> str | None:
        return None if str(value).endswith(".invalid") else super().format_value(value)


class UserForm(SamePersonForm, forms.ModelForm):
    """Name, contact and roles. Only the roles in the field's queryset can be given or removed."""

    activated_by = forms.CharField(required=False, widget=UnaskedInput)
    by: User | None = None

    class Meta:
        model = User
        fields = ["full_name", "email", "mobile", "groups"]
        field_classes = {"groups": RoleField}
        widgets = {"groups": forms.CheckboxSelectMultiple}
        labels = {"groups": _("Role")}
        help_texts = {
            "mobile": _("For example, 09123456789."),
            "groups": _(
                "The “council member” role stops giving access when the person’s seat ends. For someone who has never "
                "held a seat, it lasts until you remove it."
            ),
        }

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if "email" in self.fields and self.instance.email == placeholder_address(self.instance.pk):
            self.fields["email"].widget = PlaceholderEmailInput(self.fields["email"].widget.attrs)

    def clean_groups(self):
        offered = self.fields["groups"].queryset
        others = self.instance.groups.exclude(pk__in=offered) if self.instance.pk else []
        return [*self.cleaned_data["groups"], *others]

    def clean(self):
        cleaned, user = super().clean(), self.instance
        has_role = user.is_superuser or any(group.name == roles.ADMINISTRATOR for group in cleaned.get("groups", ()))
        if (
            user.pk
            and not self.errors
            and not (has_role and cleaned.get("is_active", True))
            and is_last_administrator(user)
        ):
            raise ValidationError(
                _("This is the only administrator. Add another one, and let them sign in first."),
                code="last_administrator",
            )
        self.check_addresses()
        if user.pk and not self.errors:
            self.check_activation()
            self.check_person()
        return cleaned

    def check_addresses(self) -> None:
        """Only a closed account may be left without an address."""
        data = self.cleaned_data
        if data.get("is_active") is False and not (self.errors or data["email"] or data["mobile"]):
            data["email"] = self.instance.email if self.instance.is_pseudonym else placeholder_address(self.instance.pk)
        for name in ("email", "mobile"):
            holder = User.objects.find(data.get(name))
            if holder and holder != self.instance:
                text = gettext(
                    '{address} is already on <a href="{url}">the account of {name}</a>. For the same person, edit that '
                    "account. For a successor, first delete it there, and close that account if it has no other."
                )
                url = reverse("admin:accounts_user_change", args=[holder.pk])
                self.add_error(None, format_html(text, address=contact(getattr(holder, name)), url=url, name=holder))

    def check_activation(self) -> None:
        """Only the administrator knows whether the replaced address was right or mistyped."""
        user = self.instance
        addresses = {self.cleaned_data.get(name, getattr(user, name)) for name in ("email", "mobile")}
        is_cleared = placeholder_address(user.pk) in addresses
        if user == self.by or is_cleared or not has_lasting_credentials(user, addresses):
            self.cleaned_data["activated_by"] = ""
            return
        choices = {
            "owner": gettext("Yes. Keep their second factors."),
            "stranger": gettext("No, the address was wrong. Remove the password and second factors set since then."),
        }
        facts = {"when": format_moment(user.activated_at), "address": contact(last_verified_address(user))}
        field = self["activated_by"]
        field.label = gettext("Did the right person activate this account?")
        field.help_text = gettext("It was activated on %(when)s, and has used %(address)s.") % facts
        field.field.widget = forms.RadioSelect(choices=list(choices.items()))
        field.field.required = True
        if self.cleaned_data["activated_by"] not in choices:
            self.add_error("activated_by", gettext("Choose an answer to continue."))

    def check_person(self) -> None:
        """A used account keeps its password, sessions and link, so a new name or role must be for the same person."""
        user = self.instance
        name = self.cleaned_data["full_name"]
        new_roles = set(self.cleaned_data.get("groups", ())) - set(user.groups.all())
        is_used = user.last_login or user.invited_at or proved_addresses(user)
        if is_used and (new_roles or not user.is_named(name)):
            require_same_person(user, name, self.cleaned_data["same_person"])


class UserAddForm(UserForm):
    """The new user has no password: their invitation signs them in."""

    def save(self, commit=True):
        self.instance.set_unusable_password()
        return super().save(commit)


LIBRARY_MODELS = {  # django-allauth does not translate these names
    ("mfa", "authenticator"): _("Two-factor method"),
    ("usersessions", "usersession"): _("Signed-in device"),
}


class PermissionField(forms.ModelMultipleChoiceField):
    """Permissions in the reader's language: Django keeps their names in English."""

    def label_from_instance(self, permission):
        kind = permission.content_type
        name = LIBRARY_MODELS.get(kind.natural_key(), kind.app_labeled_name)
        return f"{name} | {permission_words(permission)}"


def permission_words(permission):
    """«view: meeting» for Django's four, else the words that the model's Meta gives."""
    verb, _rest, name = permission.codename.partition("_")
    if verb in VERBS and name == permission.content_type.model:
        return VERBS[verb]
    model = permission.content_type.model_class()
    labels = dict(model._meta.permissions) if model else {}  # the stored name is that of the release that created it
    return gettext(str(labels.get(permission.codename, permission.name)))


class GroupForm(forms.ModelForm):
    class Meta:
        model = Group
        fields = ["name", "permissions"]
        field_classes = {"permissions": PermissionField}

    def clean_permissions(self):
        """Without this permission, administrators could not take the change back."""
        chosen = self.cleaned_data["permissions"]
        if self.instance.name == roles.ADMINISTRATOR and not chosen.filter(codename="change_group").exists():
            raise ValidationError(_("Administrators must keep the permission to change roles."), code="locked_out")
        return chosen


class PasswordByAdministratorForm(AdminPasswordChangeForm):
    """A password that somebody else set ends all sessions, and the owner is told."""

    usable_password_help_text = _(
        "Without a password, they will sign in with a code. Their current password will be deleted."
    )

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        if not can_get_code(self.user):
            self.fields.pop("usable_password", None)

    def save(self, commit=True):
        user = super().save(commit)
        end_sessions(user)
        notify(user, _("An administrator changed your password."))
        return user
