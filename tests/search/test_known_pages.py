"""Services of the portal by everyday words: the first ones come with the portal, staff edit them."""

import pytest

from search.indexing import refresh_entries
from search.models import PortalPage
from search.pages import known_pages, refresh_pages

pytestmark = pytest.mark.django_db


def results(client, text, **more):
    groups = client.get("/search/", {"q": text} | more).context["groups"]
    return [item["url"] for group in groups for item in group["items"]]


def test_staff_say_how_people_call_a_page(client, rows, staff):
    page = PortalPage.objects.get(name="members:register_start")
    client.force_login(staff)
    change = f"/admin/search/portalpage/{page.pk}/change/"
    shown = client.get(change).context["adminform"].form

    answer = client.post(change, shown.initial | {"words": "پیوستن به خوشه، قلنبه"})
    before = results(client, "قلنبه")
    refresh_entries()

    assert answer.status_code == 302
    assert (before, results(client, "قلنبه")) == ([], ["/members/register/"])


def test_words_that_nobody_edited_follow_the_portal(rows):
    edited, left = PortalPage.objects.filter(name__in=["council:contact", "council:about"]).order_by("name")
    PortalPage.objects.filter(pk=edited.pk).update(words="واژه ما", title="کهنه")
    PortalPage.objects.filter(pk=left.pk).update(words="کهنه", given_words="کهنه")
    PortalPage.objects.create(name="gone:page")

    refresh_pages()

    edited.refresh_from_db()
    left.refresh_from_db()
    assert (edited.words, edited.title) == ("واژه ما", "درباره خوشه")
    assert left.words.startswith("تماس")
    assert {row.name for row in PortalPage.objects.all()} == {page.name for page in known_pages()}


SPELLINGS = {
    "دوره‌های کارون": "plural with a half-space",
    "دوره های کارون": "with a space",
    "دورههای كارون": "joined, an Arabic letter",
    "«دوره» کارون؟": "signs around",
}


def test_spellings_of_one_question_have_one_answer(client, rows):
    answer = results(client, "دوره کارون")

    assert answer
    assert {text: results(client, text) == answer for text in SPELLINGS} == dict.fromkeys(SPELLINGS, True)


def test_some_of_the_words_follow_where_nothing_holds_them_all(client, rows):
    page = client.get("/search/", {"q": "شبکه کارون قلنبه"})

    assert "برخی از آن‌هاست" in page.content.decode()
    assert page.context["groups"][0]["items"][0]["url"] == "/progress/1403/plans/3/"
    assert "برخی از آن‌هاست" not in client.get("/search/", {"q": "شبکه کارون"}).content.decode()
    assert results(client, "محرمانه کارون فولاد پنهان") == []  # only the confidential decision has several of them


def test_whole_words_stand_before_parts_of_longer_ones(client, rows):
    for number, name in enumerate(("کاروند", "بازار کارون", "کارون‌سازان"), 50):
        rows["finding"].pk, rows["finding"].number = None, number
        rows["finding"].title = name
        rows["finding"].save(force_insert=True)
    refresh_entries()

    (group,) = client.get("/search/", {"q": "کارون", "kind": "finding"}).context["groups"]

    titles = [str(item["title"]).replace("<mark>", "").replace("</mark>", "") for item in group["items"]]
    assert titles == ["کارون‌سازان", "بازار کارون", "نبود بازار کارون", "کاروند"]
