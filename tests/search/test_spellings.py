"""Search finds a word however it is spelt, a record by its number, and a year in either calendar."""

import pytest

from search.indexing import refresh_entries
from tests.market import build_findings
from tests.members import build_firms
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.engines]
SAME_WORDS = [
    ["نرم‌افزار", "نرم افزار", "نرمافزار"],
    ["حرفه‌ای", "حرفه ای", "حرفهای"],
    ["کسب‌وکار", "کسب و کار", "کسبوکار"],
    ["مسئله", "مسأله", "مساله"],
    ["مسئولیت", "مسؤولیت", "مسوولیت"],
    ["هیئت", "هیأت", "هیات"],
    ["ارتقاء", "ارتقا"],
]
PLAN = "/progress/1403/plans/7/"
OLD_PLAN = "/progress/1402/plans/7/"


@pytest.fixture(scope="module")
def built(shared):
    build.cluster()
    for word in [word for words in SAME_WORDS for word in words] + ["در مانده"]:
        build_firms.firm(about=f"{word} خوب")
        build.adopted_decision(text=f"{word} خوب")
    for number in (7, 17):
        build_findings.approved_plan(number, title="شبکه", objective="هفت بنگاه تا 1403/05/7 و 7 دوره")
    build_findings.approved_plan(7, title="بازار", year=build.year(1402, state="closed"))
    finding = build_findings.finding("accepted", title="نبود بازار")
    refresh_entries()
    return finding


def search(client, text, **more):
    return client.get("/search/", {"q": text, **more}).context


def urls(page):
    return [item["url"] for item in page["groups"][0]["items"]]


@pytest.mark.parametrize("words", SAME_WORDS)
def test_each_spelling_finds_all(built, client, words):
    for word in words:
        page = search(client, word)
        counts = {group["kind"]: group["count"] for group in page["groups"]}
        assert (counts["firm"], counts["decision"]) == (len(words), len(words)), word
        assert not page["is_partial"], word
        assert client.get("/members/", {"q": word}).text.count(" خوب") >= len(words), word


@pytest.mark.parametrize("word", ["نرمافزار", "نرم‌افزار", "مسأله"])
def test_register_finds_each_spelling(built, client, word):
    assert client.get("/council/decisions.csv", {"q": word}).getvalue().decode().count(" خوب") == 3


def test_two_short_words_are_no_compound(built, client):
    assert search(client, "درمان")["groups"] == []


def test_other_spelling_is_marked(built, client):
    assert "<mark>نرم‌افزار</mark>" in client.get("/search/", {"q": "نرمافزار"}).text


@pytest.mark.parametrize(
    "text", ["برنامه ۷", "برنامه عمل شماره ۰۷", "برنامه هفتم", "برنامه۷", "plan 7", "Action plan no. 7", "plan #7"]
)
def test_plan_by_number(built, client, text):
    page = search(client, text)
    assert set(urls(page)[:2]) == {PLAN, OLD_PLAN}
    assert not page["is_partial"]


@pytest.mark.parametrize("text", ["برنامه ۷ سال ۱۴۰۲", "plan 7 of 2023/24", "1402/07", "۷/۱۴۰۲", "plan 1402-7"])
def test_plan_by_number_and_year(built, client, text):
    assert urls(search(client, text)) == [OLD_PLAN]


def test_number_is_counted_beside_firms(built, client):
    assert {link["words"]: link["count"] for link in search(client, "plan 7", kind="firm")["kinds"]}[
        "برنامه‌های عمل"
    ] == 2


def test_finding_by_number(built, client):
    assert urls(search(client, f"finding {built.number}"))[0].endswith(f"/{built.number}/")


@pytest.mark.parametrize("text", ["2023/24", "2023-2024", "2023–24", "۱۴۰۲", "2023/24 (1402)"])
def test_year_finds_its_page_and_records(built, client, text):
    page = search(client, text)
    assert urls(page)[0] == "/progress/1402/"
    assert OLD_PLAN in [item["url"] for group in page["groups"] for item in group["items"]]
