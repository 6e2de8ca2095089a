"""The register of decisions: which of them a reader asks for.

Of a decision that is confidential to this reader only year and number are filtered by: a filter by its words, its kind
or its objects would tell them.
"""

from django import forms
from django.db.models import Q
from django.utils.text import capfirst
from django.utils.translation import gettext_lazy as _

from council.models import ActionItem, AgendaItem, Decision, DecisionWords, Institution, ProgramYear, Remark
from council.models.decision import is_open_on
from council.registries import effects
from council.registries.panels import decision_filters
from persian.forms import NormalisedCharField
from persian.jalali import today, year_name
from persian.ordering import by_name
from persian.spellings import has_spelling, spell_phrase
from persian.text import search_key
from persian.trigrams import narrowed

LONGEST_TEXT = 100
PLAIN = "resolution"  # of none of the kinds that rooms registered


class DecisionFilterForm(forms.Form):
    """The filters. One query for each list to choose from; a value that is in no list is refused."""

    year = forms.ChoiceField(label=_("year"), required=False)
    kind = forms.ChoiceField(label=_("type"), required=False)
    institution = forms.ChoiceField(label=_("institution"), required=False)
    q = NormalisedCharField(label=_("text or number"), required=False, max_length=LONGEST_TEXT)

    def __init__(self, data, *, user):
        super().__init__({name: data.get(name, "") for name in data})
        years = ProgramYear.objects.visible_to(user).order_by("-year").values_list("year", flat=True)
        kinds = [(kind.name, capfirst(kind.label)) for kind in effects.kinds().values()]
        institutions = Institution.objects.visible_to(user).only("key", "name", "name_en")
        self.fields["year"].choices = [(str(year), year_name(year)) for year in years]
        self.fields["kind"].choices = [*kinds, (PLAIN, capfirst(_("general resolution")))]
        self.fields["institution"].choices = [(row.key, str(row)) for row in sorted(institutions, key=by_name)]
        for one in decision_filters.lists.values():
            if data.get(one.name):
                self.fields[one.name] = forms.ChoiceField(label=one.label, choices=one.choices(user))
        self.order_fields(["year", "kind", *decision_filters.lists, "institution", "q"])

    @property
    def chosen(self):
        """What was chosen, by name, in the order of the bar; nothing of it when a value is refused."""
        return (
            {name: self.cleaned_data[name] for name in self.fields if self.cleaned_data[name]}
            if self.is_valid()
            else {}
        )

    def menus(self, names):
        """Those of these fields that the form has, as ``core.public_filters`` takes them."""
        return [(name, field.label, dict(field.choices)) for name, field in self.fields.items() if name in names]


def public_register(user):
    """The council's adopted decisions, the highest number first."""
    return Decision.objects.visible_to(user).adopted().without_corrections().order_by("-number")


def filtered(chosen, user):
    """The decisions of the register that match every chosen filter."""
    decisions = public_register(user)
    if "year" in chosen:
        decisions = decisions.filter(agenda_item__meeting__year__year=chosen["year"])
    conditions = [content_filter(name, value, user) for name, value in chosen.items() if name not in ("year", "q")]
    if conditions and not user.has_perm("council.view_decision"):
        decisions = decisions.open_on(today())
    for condition in conditions:
        decisions = decisions.filter(pk__in=Decision.objects.filter(condition).values("pk"))
    return with_text(decisions, chosen["q"], user) if "q" in chosen else decisions


def content_filter(name, value, user):
    """The condition of one filter that asks what a decision is about."""
    if name == "kind":
        return kind_filter(value)
    if name == "institution":
        return institution_filter(
            Institution.objects.get(key=value), reads_confidential=user.has_perm("council.view_decision")
        )
    return decision_filters.lists[name].which(value)


def kind_filter(name):
    kinds = effects.kinds()
    if name != PLAIN:
        return kinds[name].which
    condition = Q()
    for kind in (kind for kind in kinds.values() if not kind.is_way):
        condition &= ~Q(pk__in=Decision.objects.filter(kind.which).values("pk"))
    return condition


def institution_filter(institution, *, reads_confidential=False):
    """Where it gave its view at the item, has something to do, or sits on the seat that was filled; and upper rooms."""
    remarks = Remark.objects.filter(institution=institution)
    if not reads_confidential:
        remarks = remarks.exclude(agenda_item__in=AgendaItem.objects.confidential())
    heard = remarks.values("agenda_item")
    charged = ActionItem.objects.filter(Q(institution=institution) | Q(seat__institution=institution))
    condition = Q(agenda_item__in=heard) | Q(pk__in=charged.filter(decision__isnull=False).values("decision"))
    condition |= Q(seat_elections__institution=institution)
    for link in decision_filters.links:
        condition |= link(institution)
    return condition


def with_text(decisions, text, user):
    """Decisions whose number or words hold the text, as people compare: any digits and letters, ZWNJ as a space.

    ``%`` and ``_`` mean themselves. Of a confidential decision a reader who may not read it finds the number only.
    """
    wanted = search_key(text)
    others = spell_phrase(wanted)
    found = DecisionWords.objects.filter(Q(key__contains=wanted) | has_spelling(others, "key"))
    found = narrowed(found, [wanted], "key", {wanted: others})
    decisions = decisions.filter(pk__in=found.values("decision"))
    if user.has_perm("council.view_decision"):
        return decisions
    return decisions.filter(is_open_on(today()) | Q(number__contains=wanted))
