"""What each step of the registration asks. The forms read and refuse; the services write."""

from django import forms
from django.core.exceptions import ValidationError
from django.utils.functional import cached_property
from django.utils.translation import gettext_lazy as _

from core.forms.layouts import Drawn, Folded, laid_out
from council.models import Section
from members.domain.firm_fields import FoundingYearField
from members.models import Capability, Firm, FirmDocument
from members.models.firm import NO_MOBILE, NUMBER_OF_KIND
from persian.contacts import mobile_of
from persian.digits import localised
from persian.forms import EmailField, NormalisedCharField, PhoneField, WebsiteField
from persian.identifiers import canonical_code, check_entity_id, check_postal_code
from persian.text import normalise
from post.channels import can_send_messages
from post.outcome import if_sent_lazy

# The words of persian.identifiers, said by the browser before the page is sent.
NOT_AN_ENTITY = _("This is not a valid company national ID. It must have 11 digits, and the last is a check digit.")
NOT_A_POSTAL_CODE = _("A postal code has 10 digits, with no 0 or 2 in the first five.")
OLDEST = 1300  # the year in which the first registers of companies begin


def box(**attrs):
    """A text box of the registration."""
    return forms.TextInput(attrs)


def number_box(**attrs):
    """A box for a number that names something: a keypad of digits, from left to right in both languages."""
    return box(**{"class": "reg__short", "inputmode": "numeric", "dir": "ltr", "autocomplete": "off"} | attrs)


def text_box(**attrs):
    return forms.Textarea({"rows": 4} | attrs)


class NumberField(forms.CharField):
    """Typed in any digits, with spaces or dashes; gives the canonical form."""

    def __init__(self, *, longest, **kwargs):
        self.longest = longest
        super().__init__(**({"widget": number_box()} | kwargs))

    def to_python(self, value):
        return canonical_code(normalise(value or "", one_line=True)) or ""

    def validate(self, value):
        super().validate(value)
        if len(value) > self.longest:
            raise ValidationError(
                _("Enter no more than %(limit)s characters.") % {"limit": localised(self.longest)}, code="max_length"
            )


class SectionsField(forms.ModelMultipleChoiceField):
    """Sections by their order. What is no small number is no section, before a database is asked."""

    def clean(self, value):
        for typed in value or []:
            if not (typed.isascii() and typed.isdecimal() and len(typed) <= 4):
                raise ValidationError(self.error_messages["invalid_choice"], "invalid_choice", {"value": typed})
        return super().clean(value)


class StepForm(forms.Form):
    """One step. ``only`` maps a field to the legal kind that has it. ``folded``: what can wait for the profile."""

    use_required_attribute = False
    keeps_all = True
    only = {}
    templates = {}
    folded = ()
    fold_title = ""

    def __init__(self, *args, is_producer=False, **kwargs):
        super().__init__(*args, **kwargs)
        self.is_producer = is_producer

    @cached_property
    def helper(self):
        parts = [
            Drawn(name, template=self.templates.get(name), only=self.only.get(name, ""))
            for name in self.fields
            if name not in self.folded
        ]
        return laid_out(*parts, *([Folded(*self.folded, title=self.fold_title)] if self.folded else []))


class WhoForm(StepForm):
    only = {"national_id": "company", "licence_number": "guild", "guild": "guild"}
    folded = ("name_en", "founded")
    fold_title = _("English name and year founded (optional)")

    legal_kind = forms.ChoiceField(label=_("Your firm is a"), choices=Firm.LegalKind.choices, widget=forms.RadioSelect)
    national_id = NumberField(
        longest=11,
        label=_("Company national ID"),
        help_text=_("The 11-digit number on the registration notice."),
        required=False,
        validators=[check_entity_id],
        widget=number_box(**{"data-check": "entity", "data-words": NOT_AN_ENTITY}),
    )
    licence_number = NumberField(
        longest=20,
        label=_("Business licence number"),
        help_text=_("As shown on the licence."),
        required=False,
        widget=number_box(inputmode="text"),
    )
    guild = NormalisedCharField(label=_("Guild union"), max_length=120, required=False, widget=box())
    name = NormalisedCharField(
        label=_("Firm name"),
        help_text=_("As registered, or as shown on the licence."),
        max_length=160,
        widget=box(autocomplete="organization"),
    )
    name_en = NormalisedCharField(
        label=_("Name in English"), max_length=160, required=False, widget=box(dir="ltr", lang="en")
    )
    founded = FoundingYearField(
        label=_("Year founded"),
        required=False,
        min_value=OLDEST,
        widget=number_box(),
    )

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        kinds = self.fields["legal_kind"].choices = Firm.legal_kinds()
        if Firm.LegalKind.PRODUCER in dict(kinds):
            self.fields["legal_kind"].label = _("Member type")
            self.fields["name"].label = _("Name")
            self.fields["name"].help_text = _("The firm’s registered name, or your own if you work on your own.")
        else:
            self.fields["legal_kind"].initial = Firm.LegalKind.COMPANY

    def clean(self):
        """Each kind has its own identifier; what stands in the other kind's boxes is neither checked nor kept."""
        kind = self.cleaned_data.get("legal_kind")
        for name, of_kind in self.only.items():
            if kind and kind != of_kind:
                self.errors.pop(name, None)
                self.cleaned_data[name] = ""
        number, missing = NUMBER_OF_KIND.get(kind, ("", ""))
        if number and number not in self.errors and not self.cleaned_data.get(number):
            self.add_error(number, missing)


class WhatForm(StepForm):
    templates = {"capabilities": "members/register_branches.html"}
    folded = ("about", "about_en", "website")
    fold_title = _("Description and website (optional)")

    sections = SectionsField(
        label=_("Cluster sectors"),
        help_text=_("Choose all that you work in."),
        queryset=Section.objects.none(),
        to_field_name="order",
        widget=forms.CheckboxSelectMultiple,
    )
    capabilities = forms.ModelMultipleChoiceField(
        label=_("Your capabilities"),
        help_text=_("Buyers use these to find firms. Open a group or search."),
        queryset=Capability.objects.none(),
        to_field_name="key",
        required=False,
        widget=forms.CheckboxSelectMultiple,
    )
    about = NormalisedCharField(
        label=_("What your firm does"),
        help_text=_("In a few sentences, describe what you make and for whom."),
        max_length=1500,
        required=False,
        widget=text_box(),
    )
    about_en = NormalisedCharField(
        label=_("English version"), max_length=1500, required=False, widget=text_box(dir="ltr", lang="en", rows=3)
    )
    website = WebsiteField(label=_("Website"), max_length=200, required=False, widget=box())

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["sections"].queryset = sections = Section.objects.all()
        self.fields["sections"].required = sections.exists()
        self.fields["capabilities"].queryset = Capability.objects.all()


class PlaceForm(StepForm):
    folded = ("postal_code", "address")
    fold_title = _("Address and postal code (optional)")

    size = forms.ChoiceField(label=_("Number of employees"), choices=Firm.Size.choices, widget=forms.RadioSelect)
    city = NormalisedCharField(label=_("City"), max_length=60, widget=box(autocomplete="address-level2"))
    postal_code = NumberField(
        longest=10,
        label=_("Postal code"),
        help_text=_("Ten digits; never public."),
        required=False,
        validators=[check_postal_code],
        widget=number_box(autocomplete="postal-code", **{"data-check": "postal", "data-words": NOT_A_POSTAL_CODE}),
    )
    address = NormalisedCharField(
        label=_("Address"),
        help_text=_("For the secretariat only; never public."),
        max_length=500,
        required=False,
        widget=text_box(autocomplete="street-address", rows=2),
    )

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        for field in self.fields.values() if self.is_producer else ():
            field.required = False


class ContactsForm(StepForm):
    contact_person = NormalisedCharField(
        label=_("Your full name"),
        help_text=_("You will represent the firm in the portal. You can invite colleagues later."),
        max_length=120,
        widget=box(autocomplete="name"),
    )
    position = NormalisedCharField(
        label=_("Your position"), max_length=80, required=False, widget=box(autocomplete="organization-title")
    )
    contact_phone = PhoneField(
        label=_("Phone"),
        max_length=30,
        required=False,
        widget=number_box(inputmode="tel", autocomplete="tel"),
    )
    contact_email = EmailField(label=_("Email address"), max_length=254, required=False, widget=box())
    wants_requests = forms.TypedChoiceField(
        label=_("Would you like to be notified when a buyer’s request matches your capabilities?"),
        choices=[("yes", _("Yes, one message per request, with an unsubscribe link")), ("no", _("No"))],
        coerce=lambda said: said == "yes",
        empty_value=None,
        initial="yes",
        required=False,
        widget=forms.RadioSelect,
    )

    def __init__(self, *args, **kwargs):
        """Without email and SMS, staff phone the applicant, who gets no account and no alerts."""
        super().__init__(*args, **kwargs)
        if not can_send_messages():
            self.fields["contact_phone"].required = True
            self.fields["contact_person"].help_text = ""
            del self.fields["wants_requests"]

    @property
    def hides_optional(self):
        return ["contact_phone"] if self.is_producer else []

    def clean(self):
        """Somebody must be reachable; an address that is wrong has its own error."""
        names = ("contact_phone", "contact_email")
        if self.is_producer:
            if "contact_phone" not in self.errors and not mobile_of(self.cleaned_data["contact_phone"]):
                self.add_error("contact_phone", NO_MOBILE)
        elif not any(name in self.errors or self.cleaned_data.get(name) for name in names):
            self.add_error("contact_phone", _("Enter a phone number or an email address."))


class PublicForm(StepForm):
    """One choice lists the firm with all that can be public; what stays hidden is an exception to it."""

    templates = {"hidden": "members/register_shown.html"}

    listing = forms.ChoiceField(
        label=_("List your firm in the public directory?"),
        help_text=_("Buyers search the directory. Your own contact details, address and documents are never public."),
        choices=[
            ("all", _("Yes, with the selected details")),
            ("none", _("No, keep the firm hidden")),
        ],
        initial="all",
        widget=forms.RadioSelect,
    )
    hidden = forms.MultipleChoiceField(
        label=_("Details not shown"),
        help_text=_("Ticked details will be public. Untick anything you want to keep private."),
        choices=[
            ("shows_sections", _("sectors")),
            ("shows_capabilities", _("capabilities")),
            ("shows_about", _("what the firm does")),
            ("shows_website", _("website")),
            ("shows_size", _("size")),
            ("shows_city", _("city")),
        ],
        required=False,
        widget=forms.CheckboxSelectMultiple,
    )
    public_phone = PhoneField(
        label=_("Customer phone number"),
        help_text=if_sent_lazy(
            _(
                "This number will be public, so enter it only if anyone may call it. Otherwise, people can message "
                "you through the portal."
            ),
            _("This number will be public, so enter it only if anyone may call it."),
        ),
        max_length=30,
        required=False,
        widget=number_box(inputmode="tel", autocomplete="off"),
    )

    def __init__(self, *args, **kwargs):
        """A private person's consent is never preselected."""
        super().__init__(*args, **kwargs)
        if self.is_producer:
            self.fields["listing"].initial = None
            self.fields["listing"].label = _("List your name in the public directory?")
            self.fields["listing"].choices = [self.fields["listing"].choices[0], ("none", _("No, keep me hidden"))]

    def clean(self):
        """The consents of the firm, as its columns have them: a telephone is public because it was written here."""
        data = super().clean()
        is_listed = data.get("listing") == "all"
        shown = {name: is_listed and name not in data.get("hidden", []) for name in Firm.BY_ONE_CHOICE}
        return data | {"is_listed": is_listed, "shows_phone": is_listed and bool(data.get("public_phone"))} | shown


class DocumentForm(forms.Form):
    use_required_attribute = False

    kind = forms.ChoiceField(
        label=_("Document type"), choices=FirmDocument.Kind.choices, required=False, widget=forms.RadioSelect
    )


class MessageForm(StepForm):
    """What an applicant writes to an answer, or to a repeated application."""

    message = NormalisedCharField(
        label=_("Your answer"),
        help_text=_("Briefly describe what you changed or sent."),
        max_length=2000,
        required=False,
        widget=text_box(),
    )


class TrackForm(forms.Form):
    use_required_attribute = False
    keeps_all = True

    code = forms.CharField(
        label=_("Tracking code"),
        help_text=_("Upper or lower case, with or without dashes."),
        max_length=40,
        widget=box(dir="ltr", autocomplete="off", autocapitalize="characters", spellcheck="false"),
    )
