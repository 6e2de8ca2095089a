"""How a form is drawn, and what it says of an empty field."""

import re

import pytest
from django import forms
from django.contrib.admin.widgets import AdminFileWidget, FilteredSelectMultiple
from django.template import engines
from django.urls import reverse

from accounts.models import User
from core.forms.layouts import Drawn, English, Group, laid_out
from tests.support import build
from tests.support.page_forms import Forms

pytestmark = pytest.mark.usefixtures("english")


class TownForm(forms.Form):
    town = forms.CharField(label="town", help_text="Where the firm is.")
    town_en = forms.CharField(label="the town in English")
    kind = forms.ChoiceField(label="kind", choices=[("a", "A"), ("b", "B")], widget=forms.RadioSelect)
    roles = forms.MultipleChoiceField(label="roles", choices=[("x", "X")], widget=forms.CheckboxSelectMultiple)
    paper = forms.FileField(label="paper")
    is_sure = forms.BooleanField(label="I am sure")
    code = forms.CharField(error_messages={"required": "Write the six digits."})
    note = forms.CharField(label="note", required=False)


class LimitedForm(forms.Form):
    title = forms.CharField(max_length=5)
    text = forms.CharField(max_length=5, widget=forms.Textarea)
    unchecked = forms.CharField(widget=forms.Textarea({"maxlength": 5}))


@pytest.mark.parametrize(("name", "is_limited"), [("title", True), ("text", False), ("unchecked", True)])
def test_checked_text_area_has_no_maxlength(name, is_limited):
    assert ("maxlength" in str(LimitedForm()[name])) == is_limited


def drawn(source, **context):
    return engines["django"].from_string(source).render(context)


def test_an_empty_field_is_told_by_its_name_and_a_field_may_have_its_own_words():
    assert {name: errors[0] for name, errors in TownForm({}).errors.items()} == {
        "town": "Fill in “Town”.",
        "town_en": "Fill in “The town in English”.",
        "kind": "Select an option for “Kind”.",
        "roles": "Select at least one option for “Roles”.",
        "paper": "Choose a file for “Paper”.",
        "is_sure": "Tick “I am sure” to continue.",
        "code": "Write the six digits.",
    }


def test_a_box_is_described_by_its_hint_and_its_error():
    html = drawn("{{ form.town|as_crispy_field }}", form=TownForm({}))

    assert '<label for="id_town">' in html
    assert 'aria-describedby="id_town_helptext id_town_error"' in html
    assert 'aria-invalid="true"' in html
    assert set(re.findall(r'\sid="(\w+)"', html)) == {"id_town_helptext", "id_town_error", "id_town"}


def test_boxes_to_choose_from_are_a_group_with_its_name_and_error():
    html = drawn("{{ form.kind|as_crispy_field }}", form=TownForm({}))

    assert re.search(r'<fieldset[^>]+id="id_kind"[^>]+aria-describedby="id_kind_error"', html)
    assert re.search(r"<legend>\s*Kind\s*</legend>", html)
    assert html.count('type="radio"') == 2


def test_the_summary_leads_to_each_field_and_names_it_once():
    html = drawn("{{ form|as_crispy_errors }}", form=TownForm({}))

    assert '<a href="#id_town">Fill in “Town”.</a>' in html
    assert '<a href="#id_code">Code: Write the six digits.</a>' in html
    assert drawn("{{ form|as_crispy_errors }}", form=TownForm()).strip() == ""


def test_a_whole_form_folds_what_it_asks_in_english_until_that_has_an_error():
    fresh, refused = (drawn("{{ form|crispy }}", form=form) for form in (TownForm(), TownForm({})))

    assert '<details class="english">' in fresh
    assert '<details class="english" open>' in refused
    assert fresh.index('name="note"') < fresh.index('name="town_en"')
    assert "(optional)" in fresh.split('for="id_note"')[1].split("</label>")[0]


def test_a_layout_draws_each_field_once_and_passes_over_those_taken_out():
    form = TownForm({"town_en": "Ahvaz"})
    del form.fields["paper"]
    form.helper = laid_out(Group("town", "paper", English("town_en"), title="Place"), Drawn("note", only="a"))

    html = drawn("{% crispy form %}", form=form)
    reader = Forms()
    reader.feed(f"<form>{html}</form>")
    assert list(reader.forms[0]) == ["town", "town_en", "note"]
    assert 'data-only="a"' in html
    assert '<details class="english">' in html


def test_a_box_to_choose_is_the_one_that_django_draws():
    form = TownForm({"kind": "b", "roles": ["x"]})

    for choice in [*form["kind"], *form["roles"]]:
        ours, theirs = (drawn(source, choice=choice) for source in ("{{ choice|box }}", "{{ choice.tag }}"))
        assert sorted(ours.strip("<>").split()) == sorted(theirs.strip("<>").split())


def test_an_act_is_a_form_under_its_heading_whose_button_says_which():
    page = """{% load components %}{% act "reject" title "Reject" look="danger" %}<p>Why</p>{% endact %}"""

    html = " ".join(drawn(page, title="Reject <it>").split())

    assert html.startswith('<form method="post" class="card stack" novalidate aria-labelledby="h-reject">')
    assert '<h2 id="h-reject">Reject &lt;it&gt;</h2> <p>Why</p>' in html
    assert '<button class="btn danger" name="act" value="reject">Reject</button>' in html


def test_a_label_that_ends_in_brackets_gets_no_second_pair():
    class AddressForm(forms.Form):
        address = forms.CharField(label="Address (never public)", required=False)

    label = re.sub(r"<[^>]+>", "", drawn("{{ form|crispy }}", form=AddressForm()))

    assert " ".join(label.split()) == "Address (never public) – optional"


@pytest.mark.parametrize(("model", "name"), [("council_seat", "institution"), ("reports_newsitem", "meeting")])
def test_empty_optional_choice_is_not_asked(client, db, model, name):
    client.force_login(User.objects.create_superuser("owner@example.org", full_name="Sara"))
    url = reverse(f"admin:{model}_add")
    assert f'name="{name}"' not in client.get(url).text
    getattr(build, name)()
    assert f'name="{name}"' in client.get(url).text


def test_empty_required_choice_can_be_added(client, db):
    client.force_login(User.objects.create_superuser("owner@example.org", full_name="Sara"))
    assert 'id="add_id_holder"' in client.get(reverse("admin:handover_duty_add")).text


@pytest.mark.django_db
def test_a_group_is_drawn_only_if_it_shows_a_field():
    class SparseForm(forms.Form):
        town = forms.CharField()
        token = forms.CharField(widget=forms.HiddenInput)
        person = forms.ModelChoiceField(User.objects.none(), required=False)
        helper = laid_out(
            Group("town", "person", English("town_en"), title="Place"),
            Group("sections", title="Removed"),
            Group("token", title="Hidden"),
        )

    html = drawn("{% crispy form %}", form=SparseForm())
    form = SparseForm()
    form.helper = laid_out(Group("person", title="No options"))

    assert re.findall("<legend>(.*)</legend>", html) == ["Place"]
    assert "In English" not in html
    assert html.count('name="token"') == 1
    assert "No options" not in drawn("{% crispy form %}", form=form)


@pytest.mark.django_db
def test_a_choice_whose_last_option_has_gone_shows_its_error():
    class PersonForm(forms.Form):
        person = forms.ModelChoiceField(User.objects.none(), required=False)

    assert 'name="person"' in drawn("{{ form|crispy }}", form=PersonForm({"person": "1"}))


@pytest.mark.parametrize("widget", [FilteredSelectMultiple("roles", is_stacked=False), AdminFileWidget()])
def test_admin_widget_names_its_help(widget):
    class Form(forms.Form):
        box = forms.Field(widget=widget, help_text="Help")

    assert 'aria-describedby="id_box_helptext"' in str(Form()["box"])


@pytest.mark.parametrize(("page", "name"), [("accounts/user", "groups"), ("auth/group", "permissions")])
def test_picker_names_its_help(client, groups, page, name):
    client.force_login(build.user(is_staff=True, is_superuser=True))

    html = client.get(f"/en/admin/{page}/add/").text

    assert f'aria-describedby="id_{name}_helptext"' in re.search(rf'<\w+ [^>]*name="{name}"[^>]*>', html)[0]
    assert f'id="id_{name}_helptext"' in html
