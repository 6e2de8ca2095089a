"""What no page may hold, whoever reads it."""

import io
import re
import zipfile
from contextvars import ContextVar
from functools import cache, wraps
from html import unescape
from unittest.mock import patch

from django import forms
from django.apps import apps
from django.db import connection
from django.db.models import Value
from django.db.models.functions import Concat
from django.utils.translation import gettext

from council.forms.institution_field import InstitutionField
from tests.council.build_minutes import SECRET, SECRET_EN, SECRET_TASK
from tests.council.pdf_text import text_of

REFUSED = re.compile(
    r"""\sstyle\s*=\s*["']|\son[a-z]+\s*=\s*["']|<style\b|href="javascript:|<script>|<script type="text/javascript">"""
)
OUR_STYLE = {"css/tokens.css": True, "css/admin.css": True, "dark_mode.css": False}
# What people write and pages show: each ends with a tag here, so that a page which forgets to escape it holds a script.
WRITTEN = {
    "accounts.User": "full_name",
    "actionplans.ActionPlan": "title",
    "actionplans.Activity": "title",
    "actionplans.Indicator": "title",
    "council.AgendaItem": "title",
    "council.Cluster": "name",
    "council.Institution": "name",
    "council.Seat": "person",
    "handover.Duty": "title",
    "ideas.Idea": "title",
    "ideas.IdeaCall": "title",
    "market.Finding": "title",
    "market.Need": "title",
    "members.DirectoryEntry": "name",
    "members.Firm": "name",
    "members.Network": "name",
    "trainings.Course": "title",
    "trainings.Learner": "full_name",
}


# Pages of the desk that list what the database holds: each value stands there as people say it.
LISTS = re.compile(r"admin:\w+_(changelist|history|simple_history|delete)")
OUTSIDE_TEXT = re.compile(r"<(script|style|textarea)\b.*?</\1>|<[^>]*>", re.DOTALL)
GREGORIAN = re.compile(
    r"(?:19|20|۱۹|۲۰)\d\d[-/]\d\d?[-/]\d\d?(?!\d)|\b(?:January|February|March|April|May|June|July)\b"
)
CODE = re.compile(r"[a-z]+(?:_[a-z]+)+")
ADD_CAPABILITIES = "The secretariat must first add capabilities, under Settings › Categories."
FIELDSET = re.compile(r"<fieldset\b.*?</fieldset>", re.DOTALL)
CONTROL = re.compile(r'<input (?!type="hidden")|<input\n|<select\b|<textarea\b')
REQUEST_FORMS = ContextVar("request forms")


@cache
def raw_keys():
    """What choices are called in the database, such as ``in_progress``: no page says these words."""
    fields = (field for model in apps.get_models() for field in model._meta.get_fields())
    values = {str(value) for field in fields for value, _words in getattr(field, "flatchoices", ())}
    return {value for value in values if re.fullmatch("[a-z_]{3,}", value)}


def unspoken(text):
    """Pieces of a Persian list that only a machine says: keys, and days of the Gregorian calendar."""
    page = OUTSIDE_TEXT.sub("\0", text.partition('id="content"')[2].partition(">")[2])
    pieces = {" ".join(unescape(piece).split()) for piece in page.split("\0")}
    return sorted(one for one in pieces if one in raw_keys() or GREGORIAN.search(one) or CODE.fullmatch(one))


def write_markup():
    for model, column in WRITTEN.items():
        assert apps.get_model(model).objects.update(**{column: Concat(column, Value("<script>"))}), model


def faults_of(name, answer, *, is_outsider=False):
    """What is wrong with this answer, in words; an outsider reads nothing of a confidential decision."""
    faults = []
    if answer.letter.startswith("["):
        faults.append(f"the portal failed with {answer.letter} {answer.fault}")
    if inline := REFUSED.findall(answer.text):
        faults.append(f"the page holds what its security policy refuses: {inline[:3]}")
    if answer.is_html and not answer.has_policy:
        faults.append("the page has no Content-Security-Policy")
    if answer.gives_all_a_cookie:
        faults.append("caches may keep the page, but it holds a form: put that on a page of its own")
    if name.endswith("_changelist") and answer.letter == "o":
        wrong = [sheet for sheet, is_ours in OUR_STYLE.items() if (sheet in answer.text) != is_ours]
        faults += [f"the list is not drawn with our style: {sheet}" for sheet in wrong]
    if LISTS.fullmatch(name) and answer.letter == "o" and (raw := unspoken(answer.text)):
        faults.append(f"the page shows what only a machine says: {raw[:5]}")
    if name.endswith("_add") and answer.has_form and 'name="sent_once" value="' not in answer.text:
        faults.append("the form lacks the key that keeps it from being added twice")
    if is_outsider:
        text = words_of(answer.content)
        faults += [f"the page gives away «{words}»" for words in (SECRET, SECRET_EN, SECRET_TASK) if words in text]
    return faults


def has_options(field):
    """Its query is hidden from the tests that count a page's queries."""
    if not isinstance(field, forms.ModelChoiceField):
        return any(key not in field.empty_values for key, _label in field.choices)
    with patch.multiple(connection, execute_wrappers=[], queries_log=[]):
        return field.queryset.exists()


def is_on_page(form, text):
    return any(f'name="{field.html_name}"' in text or f'id="{field.auto_id}"' in text for field in form)


def has_way_out(name, field, text):
    """The page lets its reader add an option, or says what must be added first."""
    if isinstance(field, InstitutionField):
        return True
    if name == "capabilities":
        return gettext(ADD_CAPABILITIES) in text
    if not isinstance(field, forms.ModelChoiceField):  # empty_hint is for querysets
        return bool(field.help_text) and str(field.help_text) in text
    if hint := getattr(field, "empty_hint", ""):
        return str(hint) in text
    model = field.queryset.model._meta
    return f"/admin/{model.app_label}/{model.model_name}/add/" in text


def empty_required_choices(page_forms, text):
    """The fields that keep a form of this page from ever being accepted, even if the page leaves them out."""
    return [
        f"{type(form).__name__}.{name}"
        for form in page_forms
        for name, field in form.fields.items()
        if isinstance(field, forms.ChoiceField) and field.required and not field.disabled
        if is_on_page(form, text) and not has_options(field) and not has_way_out(name, field, text)
    ]


def empty_groups(text):
    """Groups without a field, unless they say what must be added first."""
    groups = FIELDSET.findall(text)
    return [group for group in groups if not CONTROL.search(group) and gettext(ADD_CAPABILITIES) not in group]


@cache
def record_forms():
    """From now on, a form that is made during a request is added to ``REQUEST_FORMS``."""
    init = forms.BaseForm.__init__

    @wraps(init)
    def recording(form, *args, **kwargs):
        init(form, *args, **kwargs)
        REQUEST_FORMS.get([]).append(form)

    forms.BaseForm.__init__ = recording


def reject_empty_choices(get_response):
    """Middleware that fails any test whose page has a required choice with no option, or a group with no field.

    A refusal is not checked: it shows the form that was sent, even if its options have gone since.
    """
    record_forms()

    def middleware(request):
        token = REQUEST_FORMS.set(page_forms := [])
        try:
            response = get_response(request)
        finally:
            REQUEST_FORMS.reset(token)
        is_page = not response.streaming and response.get("Content-Type", "").startswith("text/html")
        is_offered = is_page and response.status_code == 200
        if is_offered and page_forms and (found := empty_required_choices(page_forms, response.text)):
            raise AssertionError(f"{request.path} has a required choice with no option: {found}")
        if is_offered and page_forms and (found := empty_groups(response.text)):
            raise AssertionError(f"{request.path} has a group with no field: {found}")
        return response

    return middleware


def words_of(content):
    """What a person reads in a page, a PDF, or the files of an archive."""
    if content.startswith(b"%PDF"):
        return text_of(content)
    if content.startswith(b"PK"):
        archive = zipfile.ZipFile(io.BytesIO(content))
        return "".join(archive.read(name).decode(errors="replace") for name in archive.namelist())
    if content.startswith(b"\x89PNG"):
        return ""  # a picture of figures and a title; its words cannot be searched for
    return content.decode()
