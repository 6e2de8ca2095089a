"""What a prepared person types into the registration, and a walk through it with the test client."""

import re

from django.urls import reverse
from django.utils.datastructures import MultiValueDict

from accounts.services.drafts import open_draft
from members.models import RegistrationDraft
from members.services.drafts import mark_of
from members.views.registration.steps import BY_KEY, typed_in
from tests.members import build_firms
from tests.members.staff_pages import browser_of, url
from tests.support.outbox import code_in, last_message

EMAIL = "applicant@example.org"
WHO = {
    "legal_kind": "company",
    "national_id": "۱۰۳۸۰۲۸۴۷۹۰",
    "licence_number": "",
    "guild": "",
    "name": "شركت داده‌پرداز كارون",
    "name_en": "Karun Data",
    "founded": "۱۳۹۵",
}
WHAT = {
    "sections": ["1"],
    "capabilities": ["web"],
    "about": "سامانه می‌سازیم.",
    "about_en": "",
    "website": "karun.example",
}
PLACE = {
    "size": "small",
    "city": "اهواز",
    "postal_code": "٦١٣٥٧-١٨٩٤٦",
    "address": "کیان‌پارس",
}
CONTACTS = {
    "contact_person": "مریم کارون",
    "position": "مدیر",
    "contact_email": EMAIL,
    "contact_phone": "۰۶۱ ۳۳۳۳ ۰۰۰۰",
}
PUBLIC = {"listing": "all", "hidden": ["shows_capabilities", "shows_about", "shows_website"]}
STEPS = {"who": WHO, "what": WHAT, "place": PLACE, "contacts": CONTACTS, "public": PUBLIC}
WORK = {"sections": "1", "size": "small", "city": "Ahvaz", "contact_person": "Maryam"}  # all that page two needs


def prepare():
    """What the form offers to choose from."""
    build_firms.section()
    build_firms.capability()


def begin(client, contact=EMAIL):
    """Start with an address; gives the draft, whose token stands in ``token_in(...)`` of the answer."""
    response = client.post(reverse("members:register_start"), {"contact": contact})
    assert response.status_code == 302, response.content.decode()
    return response.headers["Location"].split("/")[-3], RegistrationDraft.objects.latest("created_at")


def address(token, step):
    return reverse("members:register_step", args=[token, step])


def seen(client, token, step):
    """The mark that the open page carries."""
    return re.search(r'name="seen" value="([^"]+)"', client.get(address(token, step)).content.decode())[1]


def draft_of(token):
    return open_draft(RegistrationDraft.objects, token)[0]


def fill(client, token, step, **changes):
    """Type into a step that was just opened, press «save and continue»."""
    mark = mark_of(draft_of(token).payload.get(step))
    return client.post(address(token, step), STEPS[step] | {"seen": mark, "go": "next"} | changes)


def fill_all(token, **changes):
    """What stands in the draft once every step was filled in, as a row; ``fill`` does it through the pages."""
    draft = draft_of(token)
    for step, boxes in STEPS.items():
        typed = boxes | changes.get(step, {})
        data = MultiValueDict({name: value if isinstance(value, list) else [value] for name, value in typed.items()})
        draft.payload[step] = typed_in(BY_KEY[step], data)
    draft.save(update_fields=["payload"])


def link_in(message):
    """The path of the first link of a message."""
    return re.search(r"https://portal\.example(\S+)", message.body)[1]


def send(client, token, **values):
    return client.post(address(token, "check"), {"go": "send", "seen": "-"} | values)


def applied(client, contact=EMAIL, **changes):
    """A whole registration, sent with the code; gives the firm."""
    prepare()
    token, draft = begin(client, contact)
    code = code_in(last_message())
    fill_all(token, **changes)
    response = send(client, token, code=code)
    assert response.status_code == 302, response.content.decode()
    draft.refresh_from_db()
    return draft.firm


def open_second_page():
    """A visitor gives an email address and fills in the first page, in English."""
    page = browser_of(None).open(url("members:register_start")).form("contact").submit({"contact": "a@example.org"})
    return page.form("name").submit({"name": "Karun", "national_id": "10380284790", "founded": "2016"}).accepted()
