"""The browser of these tests complains of what it should: each kind of fault is made once, and is seen."""

import pytest

pytestmark = pytest.mark.release
FAULTS = {
    "console error: broken": "console.error('broken')",
    "console warning: odd": "console.warn('odd')",
    "script: lost": "setTimeout(() => { throw 'lost' })",
    "console error: CSP: style-src-attr": "document.body.setAttribute('style', 'color: red')",
    "console error: CSP: img-src https://other.example": "new Image().src = 'https://other.example/a.png'",
}


@pytest.mark.parametrize("seen", FAULTS)
def test_a_fault_is_seen(visit, seen):
    one = visit()
    one.page.goto("/accounts/login/")
    assert one.problems == []

    one.page.evaluate(f"() => {{ {FAULTS[seen]} }}")
    one.page.wait_for_function("() => true")
    one.page.wait_for_timeout(200)

    assert any(line.startswith(seen) for line in one.problems), one.problems
    assert one.finish() != []


def test_a_page_that_sticks_out_and_one_that_axe_refuses_are_found(visit, axe, no_horizontal_scroll):
    page = visit(width=360).page
    page.goto("/accounts/login/")
    assert axe(page) == []
    no_horizontal_scroll(page)

    page.evaluate("""() => {
        const wide = document.createElement('img')
        wide.style.minInlineSize = '900px'
        wide.height = 10
        document.querySelector('main').append(wide)
    }""")

    assert [line.partition(":")[0] for line in axe(page)] == ["image-alt"]
    with pytest.raises(AssertionError, match="IMG"):
        no_horizontal_scroll(page)


def test_what_axe_refuses_is_found_on_a_page_of_which_all_was_right(visit, axe):
    """axe is asked only about what it has not seen: each of these makes something that it has not."""
    page = visit(width=360).page
    page.goto("/accounts/login/")
    assert axe(page) == []

    faults = {
        "document-title": "document.title = ''",
        "html-has-lang": "document.documentElement.removeAttribute('lang')",
        "meta-viewport": "document.querySelector('meta[name=viewport]').content = 'user-scalable=no'",
        "landmark-unique": "document.querySelector('main').innerHTML += '<nav aria-label=a>a</nav>'.repeat(2)",
        "label": "document.querySelector('main label').remove()",
        "button-name": "document.querySelector('main button').textContent = ''",
        "page-has-heading-one": "document.querySelector('h1').remove()",
        "color-contrast": "document.querySelector('h1').style.color = '#ccc'",
    }
    missed = {}
    for rule, fault in faults.items():
        page.goto("/accounts/login/")
        page.evaluate(f"() => {{ {fault} }}")
        found = {line.partition(":")[0] for line in axe(page)}
        if rule not in found:
            missed[rule] = found
    assert missed == {}


def test_a_page_that_is_just_going_elsewhere_closes(visit):
    for _ in range(6):  # an order to close is forgotten about every third time
        one = visit(script=False)
        one.page.goto("/accounts/login/")
        one.page.click("#main button", no_wait_after=True)
        one.finish()

        assert one.page.is_closed()


def test_overlapping_text_is_found(look_over):
    def overprint(page):
        page.evaluate("""() => {
            const paragraph = text => Object.assign(document.createElement('p'), {textContent: text})
            const first = paragraph('First'), second = paragraph('Second')
            first.style.blockSize = 0
            document.querySelector('main').append(first, second)
        }""")

    faults = look_over("/accounts/login/", prepare=overprint, languages=["en"], widths=[360])

    assert faults.pop() == "/accounts/login/ in en at 360 px: overlap: «First» and «Second»"
