"""A name that is typed with somebody else's address."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from accounts.services import vouch_for
from tests.accounts.codes import code_sent_to
from tests.members import build_firms
from tests.support import build
from tests.support.forms import submit_form
from tests.support.papers import PDF
from tests.trainings import build_jobs, build_trainings
from trainings.domain.links import invitation_token
from trainings.models import Application, Enrolment, EnrolmentRequest, Learner
from trainings.services.learners import learner_of

pytestmark = pytest.mark.usefixtures("empty_cache", "english")
ADDRESS = "mina@example.org"
OWNER = "Mina Rad"
EMPLOYEE = "Omid Tak"
QUESTION = "Is that you?"
YES = "Yes, that is me"


@pytest.fixture
def owner():
    user = build.user(OWNER, email=ADDRESS)
    vouch_for(user)
    return user


@pytest.fixture
def firm(client, owner):
    """With its owner signed in."""
    client.force_login(owner)
    return build_jobs.offering_firm(owner)


@pytest.fixture
def course():
    return build_trainings.course()


def enrol(client, course, name=EMPLOYEE, **more):
    values = {"full_name": name, "contact": ADDRESS}
    return submit_form(client, reverse("trainings:enrol", args=[course.slug]), values | more)


def apply(client, vacancy, **more):
    values = {"full_name": EMPLOYEE, "contact": ADDRESS, "text": "I weld."}
    return submit_form(client, reverse("trainings:job_apply", args=[vacancy.number]), values | more)


def enter_code(page, address=ADDRESS):
    return page.form("code").submit({"code": code_sent_to(address), "go": "confirm"})


def no_url(page):
    return page.tree.xpath("//a[starts-with(., 'No, ')]/@href")[0]


def colleagues_url(firm, course):
    return reverse("trainings:firm_course", args=[firm.tracking_code, course.slug])


def enrolled():
    return list(Enrolment.objects.order_by("pk").values_list("learner__full_name", flat=True))


@pytest.mark.parametrize("is_for_firm", [True, False])
def test_first_enrolment_compares_with_account(client, firm, course, is_for_firm):
    page = enrol(client, course, firm=firm.pk if is_for_firm else "")
    assert f"This address belongs to <bdi>{OWNER}</bdi>. Is that you?" in page.response.text
    assert "The secretariat can correct a name." in page.text
    assert not Learner.objects.exists()


def test_yes_enrols_the_holder(client, owner, firm, course):
    page = enrol(client, course, firm=firm.pk)
    page = submit_form(client, page.url, button=YES, twice=True)
    assert enrolled() == [OWNER]
    assert list(Enrolment.objects.values_list("learner__user", "firm")) == [(owner.pk, firm.pk)]
    assert "if it needs correcting" in page.text


def test_yes_finds_the_accounts_learner(client, owner, firm, course):
    learner = build_trainings.learner("Mina Radfar", user=owner, email="old@example.org")
    submit_form(client, enrol(client, course, OWNER).url, button=YES)
    assert Enrolment.objects.get().learner == learner


def test_no_keeps_the_form(client, firm, course):
    question = enrol(client, course, firm=firm.pk)
    page = question.browser.open(no_url(question))
    assert "Enter theirs below" in page.text
    assert colleagues_url(firm, course) in page.links
    enter_code(page.form("contact").submit({"contact": "omid@example.org"}), "omid@example.org")
    assert list(Enrolment.objects.values_list("learner__full_name", "learner__user", "firm")) == [
        (EMPLOYEE, None, firm.pk)
    ]


def test_no_promises_no_unsendable_code(client, firm, course, no_messages):
    text = client.get(no_url(enrol(client, course))).text
    assert "a name is enough" in text
    assert "Enter theirs below" not in text


@pytest.mark.parametrize("has_account", [True, False])
def test_visitor_is_asked_after_code(client, course, request, has_account):
    if has_account:
        request.getfixturevalue("owner")
    else:
        build_trainings.learner(OWNER, email=ADDRESS)
    page = enrol(client, course)
    assert OWNER not in page.source
    assert QUESTION in enter_code(page).text
    assert enrolled() == []
    submit_form(client, page.url, button=YES)
    assert enrolled() == [OWNER]


def test_unverified_account_is_not_named(client, course):
    build.user(OWNER, email=ADDRESS).emailaddress_set.all().delete()
    enter_code(enrol(client, course))
    assert enrolled() == [EMPLOYEE]


def test_other_browser_learns_nothing(client, firm, course):
    page = enrol(client, course)
    assert OWNER not in Client().get(page.url).text
    assert EMPLOYEE not in Client().get(no_url(page)).text
    assert Client().post(page.url, {"holder": OWNER}).status_code == 422
    assert enrolled() == []


def test_changed_holder_is_asked_again(client, firm, course):
    page = enrol(client, course)
    build_trainings.learner("Sara Nik", email=ADDRESS)
    assert "Sara Nik" in client.post(page.url, {"holder": OWNER}, follow=True).text
    assert enrolled() == []


def test_yes_explains_a_refusal(client, firm, course):
    enrol(client, course, OWNER)
    page = submit_form(client, enrol(client, course).url, button=YES)
    assert f"{OWNER} is already on this course" in page.text
    assert "six-digit" not in page.text


def test_other_refusal_blames_no_address(client, course):
    build_trainings.enrolment(course, build_trainings.learner(OWNER, email=ADDRESS))
    page = enrol(client, course, OWNER)
    enter_code(page)
    text = client.get(next(link for link in page.links if "?from=" in link)).text
    assert OWNER in text
    assert "Each person needs their own" not in text


def test_no_leads_visitor_to_colleagues(client, owner, firm, course):
    client.logout()
    question = enter_code(enrol(client, course))
    page = question.browser.open(no_url(question))
    [sign_in] = page.tree.xpath("//main//a[contains(., 'sign in to enrol colleagues')]/@href")
    client.force_login(owner)
    page = page.browser.open(sign_in)
    assert colleagues_url(firm, course) in page.links
    assert "sign in to enrol colleagues" not in page.text


@pytest.mark.parametrize(("known", "typed"), [("علیرضا آذری", "علي رضا اذري"), (OWNER, "mina rad")])
def test_spelling_raises_no_question(client, firm, course, known, typed):
    build_trainings.learner(known, email=ADDRESS)
    enrol(client, course, typed)
    assert enrolled() == [known]


@pytest.mark.parametrize("name", ["course_detail", "enrol"])
def test_only_representative_enrols_colleagues(client, owner, firm, course, name):
    url = reverse(f"trainings:{name}", args=[course.slug])
    build_firms.representative(build_firms.firm(state="suspended"), owner)
    assert "Enrol colleagues" not in Client().get(url).text
    text = client.get(url).text
    assert colleagues_url(firm, course) in text
    assert text.count("Enrol colleagues") == 1
    client.force_login(build.user())
    assert "Enrol colleagues" not in client.get(url).text


def test_invitation_asks_the_holder(client, firm, course):
    submit_form(client, colleagues_url(firm, course), {"row-1-full_name": EMPLOYEE, "row-1-contact": ADDRESS})
    url = reverse("trainings:enrol_invited", args=[invitation_token(EnrolmentRequest.objects.get())])
    assert QUESTION in client.post(url).text
    assert colleagues_url(firm, course) in client.get(url, {"another": 1}).text
    assert enrolled() == []
    submit_form(client, url, button=YES)
    assert enrolled() == [OWNER]


def test_two_colleagues_share_no_invitation(client, firm, course):
    rows = {"row-1-full_name": EMPLOYEE, "row-1-contact": ADDRESS, "row-2-full_name": "Sara", "row-2-contact": ADDRESS}
    page = submit_form(client, colleagues_url(firm, course), rows)
    assert f"You have already invited {EMPLOYEE}" in page.text
    assert page.tree.xpath("//input[@name='row-2-full_name']/@value") == ["Sara"]


def test_reused_row_enrols_new_name(client, firm, course):
    for name in (EMPLOYEE, "Sara"):
        client.post(colleagues_url(firm, course), {"key": "same-page", "row-1-full_name": name})
    assert enrolled() == [EMPLOYEE, "Sara"]


def enrol_as_staff(desk, course, name, contact=ADDRESS):
    url = reverse("admin:trainings_course_desk", args=[course.pk])
    return submit_form(desk, url, {"full_name": name, "contact": contact}, button="act")


def test_staff_enrol_an_accounts_owner(desk, owner, course):
    enrol_as_staff(desk, course, OWNER)
    assert enrolled() == [OWNER]


def test_staff_cannot_use_anothers_account(desk, owner, course):
    page = enrol_as_staff(desk, course, EMPLOYEE)
    assert "an account with a different name" in page.text
    assert page.tree.xpath("//input[@name='full_name']/@value") == [EMPLOYEE]
    assert enrolled() == []


def test_staff_cannot_use_another_learners_address(desk, course):
    learner_of(full_name="Sara Nik", contact="09161110000")
    page = enrol_as_staff(desk, course, EMPLOYEE, "0916 111 0000")
    assert "registered to Sara Nik" in page.text
    assert enrolled() == []


@pytest.mark.parametrize(("name", "is_warned"), [(EMPLOYEE, True), (OWNER, False)])
def test_import_leaves_out_anothers_address(desk, owner, course, name, is_warned):
    file = SimpleUploadedFile("people.csv", f"Full name,Email\n{name},{ADDRESS}\n".encode())
    page = submit_form(desk, reverse("admin:trainings_course_import", args=[course.pk]), {"file": file})
    assert ("under another name, so they are left out" in page.text) == is_warned


@pytest.fixture
def vacancy():
    """The owner's address has applied for it."""
    return build_jobs.application(build_jobs.vacancy(), ADDRESS, full_name=OWNER).vacancy


def test_second_applicant_is_asked(client, vacancy):
    page = apply(client, vacancy)
    assert OWNER not in page.source
    assert QUESTION in enter_code(page).text
    assert OWNER not in Client().get(page.url).text
    assert Application.objects.sent().count() == 1
    assert "added to your earlier application" in submit_form(client, page.url, button=YES).text
    client.force_login(vacancy.firm.representatives.get().user)
    assert EMPLOYEE in client.get(reverse("trainings:job_desk", args=[vacancy.number])).text


def test_no_keeps_application_and_file(client, firm, vacancy):
    question = apply(client, vacancy, upload=SimpleUploadedFile("cv.pdf", PDF))
    page = question.browser.open(no_url(question))
    assert "Each person needs their own" in page.text
    enter_code(page.form("contact").submit({"contact": "omid@example.org"}), "omid@example.org")
    sent = Application.objects.originals().filter(contact="omid@example.org")
    assert list(sent.values_list("full_name", "text", "file__name")) == [(EMPLOYEE, "I weld.", "cv.pdf")]


def test_closed_vacancy_shows_the_text(client, firm, vacancy):
    page = apply(client, vacancy)
    vacancy.last_day = build.APPROVAL_DAY
    vacancy.save()
    text = client.get(page.url).text
    assert "I weld." in text
    assert "Submit application" not in text


@pytest.mark.parametrize("shows_courses", ["on", None])
def test_anothers_courses_need_a_yes(client, firm, shows_courses):
    build_jobs.graduate(name=OWNER, email=ADDRESS)
    page = apply(client, build_jobs.vacancy(), shows_courses=shows_courses)
    assert (QUESTION in page.text) == bool(shows_courses)


def test_addition_asks_about_courses(client, firm):
    build_jobs.graduate(name=OWNER, email=ADDRESS)
    vacancy = build_jobs.vacancy()
    apply(client, vacancy)
    assert f"This address belongs to <bdi>{OWNER}</bdi>" in apply(client, vacancy, shows_courses="on").response.text
    assert Application.objects.sent().count() == 1


def test_refused_application_asks_no_code(client, firm, vacancy):
    question = apply(client, vacancy)
    vacancy.firm.representatives.all().delete()
    page = submit_form(client, question.url, button=YES)
    assert "The employer cannot be contacted" in page.text
    assert "Submit application" in page.text
    assert "six-digit" not in page.text
    assert "Enter the code" not in page.text
