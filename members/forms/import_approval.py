"""The joining date that “Approve all” gives to imported members."""

from django import forms
from django.utils.translation import gettext_lazy as _

from persian.forms import JalaliDateField


class ApprovalForm(forms.Form):
    joined_on = JalaliDateField(
        label=_("Member since"),
        help_text=_("For firms with no joining date in the file. If left blank, they join today."),
        required=False,
    )
