"""Following without an account: nothing before the address is proved, each thing once, and out by one press."""

import re

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from accounts.registries.personal_data import pseudonymise_user
from notices.domain.following_links import id_of, mine_token, stop_token
from notices.models import Follow, Follower
from notices.registries import subjects
from notices.services import following as services
from notices.services import telling
from persian.jalali import today
from post.models import Message, SetAside
from post.queue_stats import not_arrived
from post.services import send_later
from tests.accounts.codes import code_sent_to
from tests.market import build_needs
from tests.members import build_firms
from tests.notices.build_follows import READER, an_hour_ago, follower, next_morning, written
from tests.trainings import build_jobs, build_trainings

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("cluster")]
FORM = "/notices/follow/courses/"


def course(**fields):
    return build_trainings.course(**{"opened_at": an_hour_ago()} | fields)


def follows():
    return set(Follow.objects.values_list("follower__contact", "topic"))


def test_an_address_gets_one_code_and_nothing_else_until_it_is_proved(client):
    assert client.post(FORM, {"contact": "none"}).status_code == 422
    page = client.post(FORM, {"contact": " Reader@Example.org "}).url
    assert client.post(FORM, {"contact": READER}).url.endswith("?sent=0")  # within a minute the first code counts
    course()

    assert telling.write_letters() == 0
    assert next_morning() == []
    assert Message.objects.get().secret_until is not None
    assert client.post(page, {"code": "000000", "go": "confirm"}).status_code == 422
    assert follows() == set()

    mine = client.post(page, {"code": code_sent_to(READER), "go": "confirm"})
    assert follows() == {(READER, "courses")}
    assert READER in client.get(mine.url).content.decode()


def test_who_proved_an_address_follows_the_next_thing_by_one_press(client, firm_a):
    client.post(client.post(FORM, {"contact": READER}).url, {"code": code_sent_to(READER)})
    jobs = reverse("notices:follow", args=["jobs"])
    assert 'name="contact"' not in client.get(jobs).content.decode()
    client.post(jobs, {"own": READER})

    client.force_login(firm_a)
    assert client.post(jobs, {"own": READER}).status_code == 422  # somebody else's address is no button
    client.post(jobs, {"own": firm_a.email})

    assert follows() == {(READER, "courses"), (READER, "jobs"), (firm_a.email, "jobs")}
    assert Message.objects.count() == 1


@pytest.mark.usefixtures("stopped_clock")
def test_codes_for_one_address_are_throttled(client):
    met = []
    for _time in range(4):
        met.append(client.post(FORM, {"contact": READER}).status_code)
        Follower.objects.update(code_sent_at=None)
    assert met == [302, 302, 302, 429]


def test_what_is_new_is_told_once_in_one_letter_whatever_list_it_stands_in():
    web = build_firms.capability("web", "وب", build_firms.capability("software", "نرم‌افزار"))
    web.section = build_firms.section()
    web.save()
    follower("needs", "needs-software", f"section-{web.section.order}", "courses", "jobs")
    need = build_needs.need(capabilities=[web], opened_at=an_hour_ago(), title="سامانه انبار")
    course(title="دوره پایتون")
    build_jobs.vacancy(capability=web, posted_at=an_hour_ago(), title="کارآموز وب")

    [letter] = next_morning()

    assert (letter.to, letter.is_bulk, letter.secret_until) == (READER, True, None)
    assert [letter.body.count(word) for word in ("• سامانه انبار", "• دوره پایتون", ": کارآموز وب")] == [1, 1, 1]
    assert f"/market/needs/{need.number}/" in letter.body
    Follower.objects.update(next_at=timezone.now())  # a day later, with nothing new
    assert written([letter.pk]) == []


def test_a_topic_holds_what_belongs_to_it():
    web = build_firms.capability("web", "وب", build_firms.capability("software", "نرم‌افزار"))
    nets = build_firms.capability("nets", "شبکه")
    section = build_firms.section()
    follower("needs-software", contact="software@example.org")
    follower("needs-nets", contact="nets@example.org")
    follower(f"section-{section.order}", contact="section@example.org")
    build_needs.need(capabilities=[web], opened_at=an_hour_ago())
    build_needs.need(capabilities=[nets], opened_at=an_hour_ago()).sections.add(section)
    course().sections.add(section)
    course().capabilities.add(web)  # whose section nobody named

    told = {letter.to: letter.body.count("•") for letter in next_morning()}

    assert told == {"software@example.org": 1, "nets@example.org": 1, "section@example.org": 2}


def test_what_nobody_may_see_or_use_any_more_is_not_told():
    follower("needs", "courses", "jobs")
    build_needs.need(state="draft", title="محرمانه")
    build_needs.need(state="withdrawn", opened_at=an_hour_ago())
    course(state="draft")
    course(state="cancelled", cancelled_because="سیل")
    build_jobs.vacancy(ends_in=-1, posted_at=an_hour_ago())

    assert next_morning() == []


def test_who_was_told_by_another_letter_is_not_told_again():
    follower("jobs", "courses")
    follower("jobs", contact="other@example.org")
    vacancy = build_jobs.vacancy(posted_at=an_hour_ago())
    send_later(key=f"vacancy/{vacancy.pk}/x", channel="mail", to=READER, subject="کار", body="متن")

    assert [letter.to for letter in next_morning()] == ["other@example.org"]


def test_a_mobile_number_gets_a_short_message_on_saturday_and_a_mail_address_a_letter_each_day():
    follower("courses", contact="+989123456789")
    follower("courses")
    course(title="دوره پایتون")
    course(title="دوره شبکه")

    sms = next(letter for letter in next_morning() if letter.channel == "sms")

    assert (sms.body.count("http"), sms.by_day, "و ۱ خبر دیگر" in sms.body) == (1, True, True)
    looks = {row.contact: timezone.localtime(row.next_at) for row in Follower.objects.all()}
    assert (looks[READER].date() - today()).days == 1
    assert (looks["+989123456789"].weekday(), looks["+989123456789"].hour) == (5, 8)
    assert looks["+989123456789"] > timezone.localtime()


def test_looking_at_the_link_ends_nothing_and_one_press_ends_one_thing_or_all(client):
    reader = follower("courses", "jobs")
    course()
    [letter] = next_morning()
    one = re.search(r"\S+/notices/follow/stop/\S+", letter.body)[0]
    assert letter.stop_url != one
    assert letter.stop_url in letter.body

    client.get(one)
    assert len(follows()) == 2
    client.post(one)
    assert follows() == {(READER, "jobs")}

    client.get(letter.stop_url)
    assert follows() == {(READER, "jobs")}
    Client(enforce_csrf_checks=True).post(letter.stop_url, {"List-Unsubscribe": "One-Click"})  # as mail programs do
    assert (Follower.objects.count(), Message.objects.count()) == (0, 0)  # the address is forgotten
    for page in (one, letter.stop_url, reverse("notices:follow_mine", args=[mine_token(reader)])):
        assert client.get(page).status_code == 200

    follower("courses")
    client.post(letter.stop_url)  # an old letter still ends what was begun anew
    assert follows() == set()


def test_on_the_own_page_one_adds_takes_away_and_ends_all(client):
    reader = follower("courses")
    page = reverse("notices:follow_mine", args=[mine_token(reader)])

    client.post(page, {"add": "jobs"})
    client.post(page, {"end": "courses"})
    assert follows() == {(READER, "jobs")}
    assert client.post(page, {"add": "plan-1403-9"}).status_code == 404
    client.post(page, {"end_all": "1"})
    assert Follower.objects.count() == 0
    for forged in (reverse("notices:follow_mine", args=[stop_token(reader)]), page[:-3] + "x/"):
        assert client.get(forged).status_code == 404


def test_what_cannot_be_read_stops_nothing_else_and_is_told_later(monkeypatch):
    follower("jobs", "courses")
    course()
    build_jobs.vacancy(posted_at=an_hour_ago(), title="کارآموز وب")
    whole = subjects._subjects["jobs"]
    broken = subjects.Subject(names=whole.names, news=lambda *_asked: 1 / 0, offered=whole.offered)
    monkeypatch.setitem(subjects._subjects, "jobs", broken)

    [letter] = next_morning()
    assert (letter.body.count("•"), SetAside.objects.get().row) == (1, "jobs")

    monkeypatch.setitem(subjects._subjects, "jobs", whole)
    SetAside.objects.all().delete()
    Follower.objects.update(next_at=timezone.now())
    [later] = written([letter.pk])
    assert (later.body.count("•"), "کارآموز وب" in later.body) == (1, True)


def test_many_followers_are_dealt_with_in_steps(monkeypatch, django_assert_max_num_queries):
    monkeypatch.setattr(telling, "AT_A_TIME", 20)
    for number in range(50):
        follower("courses", "needs", "jobs", contact=f"reader{number}@example.org")
    course()
    Follow.objects.update(told_until=an_hour_ago() - timezone.timedelta(days=1))

    with django_assert_max_num_queries(30):
        assert telling.write_letters() == 20
    assert [telling.write_letters() for _step in range(3)] == [20, 10, 0]
    assert Message.objects.count() == 50


def test_letters_that_do_not_arrive_are_no_work_for_the_desk_and_end_after_three():
    follower("courses")
    for number in range(4):
        course()
        [letter] = next_morning()
        state = Message.State.SENT if number == 0 else Message.State.FAILED
        Message.objects.filter(pk=letter.pk).update(state=state, sent_at=timezone.now(), is_bad_address=number > 0)
        assert Follower.objects.exists()
        services.leave_unreached()
        assert not_arrived() == {}

    assert not Follower.objects.exists()


def test_an_address_is_forgotten_with_its_person_and_when_nobody_proves_it(firm_a):
    follower("courses", contact=firm_a.email)
    services.begin_following(contact=READER, topic="courses")
    services.forget_idle()
    assert Follower.objects.count() == 2

    Follower.objects.filter(contact=READER).update(begun_at=timezone.now() - services.FORGOTTEN_AFTER)
    services.forget_idle()
    assert list(Follower.objects.values_list("pk", flat=True)) == [id_of(firm_a.email)]
    assert not Message.objects.filter(to=READER).exists()

    pseudonymise_user(user=firm_a, by=None)
    assert Follower.objects.count() == 0
