"""The public list of firms: what a search finds, in which order, what the counts say, page by page."""

import re
from functools import cache
from itertools import product

import pytest

from members.models import Firm
from members.views.directory import searching
from tests.members import build_firms
from tests.members.directory_pages import LIST, names, shown

pytestmark = [pytest.mark.django_db, pytest.mark.engines]


def counts(client, **question):
    """What stands beside the options: ``{"city": {"اهواز": 2}}``."""
    filters = client.get(LIST, question).context["filters"]
    return {group["name"]: {option["words"]: option["count"] for option in group["options"]} for group in filters}


def test_a_name_is_found_however_it_is_typed(client, case):
    build_firms.firm("داده‌پردازی کارون ۲۴")
    build_firms.firm("شبکه جنوب")

    for typed in ["داده‌پردازی ۲۴", "داده پردازي ٢٤", "داده پردازی 24", "24 داده", "دادهـ پردازی"]:
        with case(typed=typed):
            assert shown(client, q=typed) == ["داده‌پردازی کارون ۲۴"]


def test_names_that_begin_so_come_first_then_names_that_hold_it_then_texts(client):
    web = build_firms.capability("web", "شبکه‌های بی‌سیم")
    build_firms.firm("الف", about="نصب شبکه")
    build_firms.firm("ب", capabilities=[web])
    build_firms.firm("پویش شبکه")
    build_firms.firm("شبکه کارون")
    build_firms.firm("ت")

    assert shown(client, q="شبکه") == ["شبکه کارون", "پویش شبکه", "الف", "ب"]


def test_all_words_must_be_there_in_any_order_and_anywhere(client):
    build_firms.firm("کارون", city="اهواز", about="نصب شبکه")
    build_firms.firm("دز", city="دزفول", about="نصب شبکه")

    assert shown(client, q="شبکه اهواز") == ["کارون"]


def test_a_short_word_counts_where_words_begin(client):
    build_firms.firm("پارس وب")
    build_firms.firm("مکتوب")

    assert shown(client, q="وب") == ["پارس وب"]


def test_signs_mean_themselves(client, case):
    for name in ("صد%", "a_b", "axb", "c\\d", "500"):
        build_firms.firm(name)

    for typed, found in {"%": ["صد%"], "50%": [], "a_b": ["a_b"], "\\": ["c\\d"], ".*": [], "(": []}.items():
        with case(typed=typed):
            assert shown(client, q=typed) == found


def test_hostile_words_are_cut_and_answered(client, case):
    """At most a hundred letters and eight words are looked for."""
    build_firms.firm("شرکت")

    for typed in ["ش" * 60_000, "\x00", "\ud800", "\u202e", " " * 60_000, "a " * 30_000, "²"]:
        with case(typed=typed):
            response = client.get(LIST, {"q": typed.encode("utf-8", "surrogatepass")})

            assert response.status_code == 200
            assert len(response.context["text"]) <= 100


def test_what_does_not_exist_is_not_found_and_other_parameters_are_answered(client, case):
    build_firms.firm()
    missing = [
        "section=99", "section=abc", "section=" + "9" * 30, "section=-1", "section=²", "capability=none",
        "capability=%00", "size=huge", "after=x", "after=0-1-" + "9" * 30, "before=3-1-1", "after=0-1-1%00",
        "after=0-" + "1" * 400 + "-1",
    ]  # fmt: skip
    harmless = [
        *("city=%00", "city=" + "x" * 5000, "size=", "section=", "after=", "page=-1", "q=a&q=b", "q[]=1", "x=1")
    ]

    for query in [*missing, *harmless]:
        with case(query=query):
            assert client.get(f"{LIST}?{query}").status_code == (404 if query in missing else 200)


@pytest.fixture
def four():
    """Four firms: two cities, two sections, a branch with two leaves, two sizes."""
    soft, hard = build_firms.section(1, "نرم‌افزار"), build_firms.section(2, "سخت‌افزار")
    branch = build_firms.capability("net", "شبکه")
    lay, guard = build_firms.capability("lay", "نصب", branch), build_firms.capability("guard", "امنیت", branch)
    build_firms.firm("یک", city="اهواز", size="micro", sections=[soft], capabilities=[lay])
    build_firms.firm("دو", city="اهواز", size="small", sections=[soft, hard], capabilities=[guard])
    build_firms.firm("سه", city="دزفول", size="small", sections=[hard], capabilities=[lay, guard])
    build_firms.firm("چهار", city="دزفول", size="small")


def test_each_count_is_what_choosing_the_option_shows(client, four, case):
    """Whatever is chosen: the number beside an option is the number of firms behind its link."""
    choices = [
        {}, {"city": "اهواز"}, {"section": "2"}, {"capability": "net"}, {"size": "small", "city": "دزفول"},
        {"section": "1", "capability": "lay", "city": "اهواز", "size": "micro"},
    ]  # fmt: skip
    behind = cache(lambda address: len(names(client.get(address))))

    for words, chosen in product([{}, {"q": "اهواز"}, {"q": "نصب"}], choices):
        with case(words=words, chosen=chosen):
            page = client.get(LIST, words | chosen)

            assert page.context["count"] == len(page.context["firms"])
            options = [one for group in page.context["filters"] for one in group["options"] if not one["is_chosen"]]
            assert [(one["words"], behind(one["url"])) for one in options] == [
                (one["words"], one["count"]) for one in options
            ]


def test_the_counts_follow_the_other_filters(client, four):
    assert counts(client, city="اهواز") == {
        "section": {"نرم‌افزار": 2, "سخت‌افزار": 1},
        "capability": {"شبکه": 2},
        "city": {"اهواز": 2, "دزفول": 2},
        "size": {"کمتر از ۱۰ نفر": 1, "۱۰ تا ۴۹ نفر": 1},
    }


def test_a_branch_finds_its_leaves_and_opens(client, four):
    assert sorted(shown(client, capability="net")) == ["دو", "سه", "یک"]
    assert counts(client, capability="net")["capability"] == {"شبکه": 3, "امنیت": 2, "نصب": 2}
    assert sorted(shown(client, capability="guard")) == ["دو", "سه"]


def test_what_is_chosen_can_be_taken_away_one_by_one(client, four):
    page = client.get(LIST, {"q": "شبکه", "city": "اهواز", "size": "small"})

    assert names(page) == ["دو"]
    without = {one["words"]: names(client.get(one["url"])) for one in page.context["active"]}
    assert without == {
        "جست‌وجو: «شبکه»": ["دو"],
        "اهواز": ["دو", "سه"],
        "۱۰ تا ۴۹ نفر": ["دو", "یک"],
    }


def test_nothing_that_a_firm_keeps_back_finds_it(client):
    """Neither words nor filters nor counts give away what has no consent."""
    section, able = build_firms.section(), build_firms.capability()
    build_firms.firm(
        "نام", sections=[section], capabilities=[able], about="رازداری", **dict.fromkeys(Firm.CONSENTS, False)
    )

    for word in ("رازداری", "اهواز", section.name, able.name):
        assert shown(client, q=word) == []
    assert shown(client, city="اهواز") == shown(client, section="1") == shown(client, size="small") == []
    assert counts(client) == {}


def walk(client, **question):
    """All pages forwards by their links, then back by theirs; each a list of names."""
    forwards, backwards = [], []
    page = client.get(LIST, question)
    while True:
        forwards.append(names(page))
        if not page.context["following"]:
            break
        page = client.get(page.context["following"])
    while page.context["previous"]:
        page = client.get(page.context["previous"])
        backwards.append(names(page))
    return forwards, backwards


def test_pages_meet_without_gap_or_repetition_forwards_and_back(client, monkeypatch, case):
    """Ten firms, of all three ranks, many with one name, four on a page; a cap of 3 is the walk beyond what is
    counted.
    """
    monkeypatch.setattr(searching, "PER_PAGE", 4)
    ranked = ["جنوب پویا"] * 5 + ["داده جنوب"] * 2 + ["کارون"] * 3
    for name in ranked:
        build_firms.firm(name, about="در جنوب")

    for cap, question in product([1000, 3], [{}, {"q": "جنوب"}, {"q": "جنوب", "city": "اهواز"}]):
        with case(cap=cap, question=question):
            monkeypatch.setattr(searching, "CAP", cap)

            forwards, backwards = walk(client, **question)

            assert [len(page) for page in forwards] == [4, 4, 2]
            assert [name for page in forwards for name in page] == ranked
            assert backwards == forwards[-2::-1]


def test_each_firm_stands_on_one_page_only(client, monkeypatch):
    monkeypatch.setattr(searching, "PER_PAGE", 2)
    firms = {build_firms.firm("یک نام").slug for _number in range(5)}
    slugs, page = [], client.get(LIST)
    while True:
        slugs += re.findall(r'<h3><a class="title" href="/members/([\w-]+)/"', page.text)
        if not page.context["following"]:
            break
        page = client.get(page.context["following"])

    assert len(slugs) == 5
    assert set(slugs) == firms


def test_beyond_the_cap_no_number_is_told(client, monkeypatch):
    monkeypatch.setattr(searching, "CAP", 2)
    for _number in range(3):
        build_firms.firm(about="شبکه")

    page = client.get(LIST, {"q": "شبکه"})

    assert len(page.context["firms"]) == 3
    assert "بیش از ۱٬۰۰۰ بنگاه" in page.text
    assert {option["count"] for group in page.context["filters"] for option in group["options"]} == {None}


def test_the_list_takes_four_queries_for_any_number_of_firms(client, django_assert_num_queries, case, monkeypatch):
    """Also for more than a page holds."""
    monkeypatch.setattr(searching, "PER_PAGE", 3)
    parts = {"sections": [build_firms.section()], "capabilities": [build_firms.capability()]}
    questions = [{}, {"city": "اهواز", "section": "1"}, {"q": "شرکت"}, {"q": "شرکت", "size": "small"}]

    for number in range(1, 6):
        build_firms.firm(**parts)
        for question in questions if number in {1, 3, 5} else ():
            with case(number=number, question=question):
                with django_assert_num_queries(4):
                    page = client.get(LIST, question)

                assert len(page.context["firms"]) == min(number, 3)


def test_the_walk_beyond_the_cap_asks_only_for_ranks_that_the_page_reaches(
    client, django_assert_num_queries, monkeypatch
):
    """One query, where names that begin with the word fill the page; three at most."""
    monkeypatch.setattr(searching, "CAP", 2)
    monkeypatch.setattr(searching, "PER_PAGE", 3)
    for number in range(3):
        build_firms.firm(name=f"شرکت {number}")

    with django_assert_num_queries(6):
        client.get(LIST, {"q": "شرکت"})
    build_firms.firm(name="شرکت ۹")
    with django_assert_num_queries(4):
        client.get(LIST, {"q": "شرکت"})


def test_the_page_can_be_kept_and_asked_again(client):
    build_firms.firm()
    first = client.get(LIST)

    again = client.get(LIST, headers={"If-None-Match": first.headers["ETag"]})

    assert first.headers["Cache-Control"] == "public, max-age=0, s-maxage=9"
    assert (again.status_code, again.content) == (304, b"")
    assert "csrfmiddlewaretoken" not in first.text
    assert not first.cookies


def test_an_empty_directory_says_how_to_join(client):
    page = client.get(LIST).text

    assert "هنوز بنگاهی در فهرست درج نشده است" in page
    assert 'href="/members/register/"' in page
