"""The help: guides in both languages, for staff only, linked from the pages that they are about."""

import re
import shlex

import pytest
from allauth.mfa.models import Authenticator
from django.core.management import call_command
from django.template.loader import get_template, render_to_string
from django.urls import reverse

from cluster_portal.help import PAGES
from tests.dues import build_dues
from tests.ideas import build_ideas
from tests.market import build_findings
from tests.support import build
from tests.trainings import build_trainings

pytestmark = pytest.mark.django_db

LIMIT = re.compile(r'help_number "(\w+)"')


def text_of(response):
    """Without commands, which are the same in both languages."""
    article = response.text.partition("<article")[2].partition("</article>")[0]
    return re.sub(r"<pre.*?</pre>|<[^>]+>", " ", article, flags=re.DOTALL)


@pytest.mark.parametrize("name", PAGES)
def test_each_page_is_there_in_both_languages(client, facilitator, name):
    build_dues.switch_on()
    client.force_login(facilitator)

    persian = text_of(client.get(f"/admin/help/{name}/"))
    english = text_of(client.get(f"/en/admin/help/{name}/"))

    assert re.findall("[0-9]", re.sub(r"SHA-256|F9|db\.sqlite3|localhost:8000", "", persian)) == []
    assert re.findall("[آ-ی]", english) == []
    assert min(len(persian), len(english)) > 300


def test_the_pages_follow_each_other(client, facilitator):
    build_dues.switch_on()
    client.force_login(facilitator)
    seen, address = [], "/admin/help/setup/"
    while address:
        page = client.get(address)
        seen.append(address.split("/")[-2])
        following = page.context["following"]
        address = following and reverse("admin:help_page", args=[following[0]])

    assert seen == list(PAGES)


def test_the_help_is_for_people_with_a_desk(client, firm_a):
    client.force_login(firm_a)

    assert [client.get(address).status_code for address in ("/admin/help/", "/admin/help/year/")] == [302, 302]


def test_a_page_that_is_none_is_not_found(client, facilitator):
    client.force_login(facilitator)

    assert client.get("/admin/help/nothing/").status_code == 404


def test_the_desks_link_to_the_page_about_them(client, facilitator, supervisor):
    client.force_login(facilitator)
    year, meeting = build.year(), build.meeting()
    board = reverse("admin:council_meeting_board", args=[meeting.pk])
    pages = {
        board: "meeting",
        f"/admin/actionplans/actionplan/year/{year.year}/": "year",
        "/admin/actionplans/progress/": "recording",
    }
    pages[f"/admin/trainings/course/{build_trainings.course().pk}/desk/"] = "courses"
    pages[reverse("admin:reports_overview")] = pages[reverse("admin:editions_prepare", args=[year.year])] = "edition"
    pages[reverse("admin:market_finding_change", args=[build_findings.finding().pk])] = "market"
    pages[reverse("admin:ideas_idea_change", args=[build_ideas.idea().pk])] = "ideas"

    for address, name in pages.items():
        assert f'href="/admin/help/{name}/"' in client.get(address).content.decode()
    client.force_login(supervisor)
    assert 'href="/admin/help/verifying/"' in client.get("/admin/actionplans/verify/").content.decode()
    assert 'href="/admin/help/handover/"' in client.get(reverse("admin:handover_assess_list")).content.decode()


@pytest.mark.parametrize("language", ["fa", "en"])
def test_the_command_for_a_lost_second_factor_works_with_a_mobile_number(administrator, facilitator, language):
    administrator.mobile = "+989161234567"
    administrator.save()
    for user in (administrator, facilitator):
        Authenticator.objects.create(user=user, type=Authenticator.Type.TOTP, data={})
    command = re.search(r"cluster-portal (shell .*)</pre>", render_to_string(f"admin/help/{language}/users.html"))[1]

    call_command(*shlex.split(command.replace("ADDRESS", "09161234567")))

    assert [factor.user for factor in Authenticator.objects.all()] == [facilitator]


def test_full_access_is_explained_only_to_its_holder(client, facilitator):
    note = "Your account has full access"
    client.force_login(facilitator)
    assert note not in client.get("/en/admin/help/news/").text

    client.force_login(build.user(is_staff=True, is_superuser=True))

    assert [note in client.get(f"/en/admin/help/{name}/").text for name in ("news", "roles")] == [True, False]


def test_a_guide_gives_the_new_name_of_the_council(client, facilitator):
    cluster = build.cluster()
    client.force_login(facilitator)
    assert "your portal says" not in client.get("/en/admin/help/calling/").text

    cluster.governance_names = {"2020-01-01": {"body": "هیئت‌مدیره", "body_en": "board"}}
    cluster.save()

    assert "your portal says “Board” and “technical supervisor”" in client.get("/en/admin/help/calling/").text


def test_limits_follow_the_code(client, facilitator, monkeypatch):
    monkeypatch.setattr("spreadsheets.reading.limits.MAX_ROWS", 12_345)
    client.force_login(facilitator)

    assert "12,345 rows of members" in client.get("/en/admin/help/navigation/").text
    assert "۱۲٬۳۴۵" in client.get("/admin/help/navigation/").text


def test_retained_backups_follow_the_setting(client, facilitator, settings):
    settings.BACKUP_KEEP = [3, 2, 5]
    client.force_login(facilitator)

    text = " ".join(text_of(client.get("/en/admin/help/users/")).split())

    assert "3 daily, 2 weekly and 5 monthly" in text


@pytest.mark.parametrize("name", PAGES)
def test_both_languages_state_the_same_limits(name):
    english = get_template(f"admin/help/en/{name}.html").template.source
    persian = get_template(f"admin/help/fa/{name}.html").template.source

    assert LIMIT.findall(persian) == LIMIT.findall(english)


@pytest.mark.parametrize("prefix", ["", "/en"])
def test_reviewed_records_are_linked(client, staff, prefix):
    address = f"{prefix}/admin/records-to-review/?reviewed=1"
    client.force_login(staff)

    assert f'href="{address}"' in client.get(f"{prefix}/admin/help/status/").text
    assert client.get(address).status_code == 200


@pytest.mark.parametrize("prefix", ["", "/en"])
def test_refused_review_page_is_not_linked(client, prefix):
    client.force_login(build.user(is_staff=True))

    page = client.get(f"{prefix}/admin/help/status/")

    assert page.status_code == 200
    assert "records-to-review" not in page.text
