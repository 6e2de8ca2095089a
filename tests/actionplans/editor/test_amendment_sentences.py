"""An amendment is drafted in sentences, and one that was drafted as a list of fields still works."""

import pytest

from actionplans.domain.amendments.amendment_texts import amendment_sentence
from actionplans.domain.amendments.drafted_motion import UNKNOWN_ITEMS, items_digest
from actionplans.domain.amendments.snapshots import snapshot_of
from actionplans.domain.editing import amounts
from actionplans.domain.editing.workspace import PARTS
from actionplans.models import PlanProposal
from council.registries.subjects import repeats_changes
from tests.actionplans.approved_plan import adopt, pending
from tests.actionplans.editing import amend
from tests.support import build
from tests.support.motions import PROPOSED, add_words, assert_refused, carry_over, settle, withdraw

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("meeting")]
OPENINGS = {
    "text": "برنامه عمل ۱ سال ۱۴۰۳ با عنوان «همکاری» به این شرح اصلاح می‌شود:",
    "text_en": "Action plan 1 of 2024/25, “Cooperation with university”, is amended:",
}
RELEASED_CHANGES = {  # as 0.10.0 drafted them
    "text": "هدف کمّی (شاخص ۱: شاخص آزمایشی) از «۲۰» به «۳۰»",
    "text_en": "Target (Indicator 1: Interns) from “20” to “30”",
}
RELEASED_TEXTS = {name: f"{OPENINGS[name]} {RELEASED_CHANGES[name]}." for name in OPENINGS}
FAIR = {"title": "نمایشگاه", "title_en": "Fair", "weight": "0", "start": "2024-12-21", "finish": "2025-01-14"}


def drafted(plan, payload, name="text_en"):
    proposal = PlanProposal(plan=plan, decision=plan.approved_by, before=snapshot_of(plan), payload=payload)
    return amendment_sentence(proposal)[name].removeprefix(f"{OPENINGS[name]} ").replace("\u200f", "")


def activities(*added, **first):
    return {"activities": [{"number": 1, **first}, {"number": 2}, *added]}


@pytest.mark.parametrize(
    ("payload", "english", "persian"),
    [
        (
            activities(finish="2025-01-14"),
            "“Internships” now ends on 14 January 2025 instead of 20 December 2024.",
            "تاریخ پایان فعالیت «کارآموزی» از ۳۰ آذر ۱۴۰۳ به ۲۵ دی ۱۴۰۳ تغییر می‌کند.",
        ),
        (activities(start="2024-09-22"), "now starts on 22 September 2024 instead of", "به ۱ مهر ۱۴۰۳ تغییر می‌کند."),
        (activities(weight="100"), "The weight of “Internships” rises from 60% to 100%.", "از ۶۰٪ به ۱۰۰٪ افزایش"),
        (activities(weight="7.5"), "The weight of “Internships” falls from 60% to 7.5%.", "از ۶۰٪ به ۷٫۵٪ کاهش"),
        ({"weight": "55"}, "The plan’s weight rises from 50% to 55%.", "وزن برنامه از ۵۰٪ به ۵۵٪ افزایش می‌یابد."),
        ({"weight": "0"}, "The plan’s weight falls from 50% to 0%.", "وزن برنامه از ۵۰٪ به ۰٪ کاهش می‌یابد."),
        ({"targets": {"1": "100"}}, "The target for “Interns” rises from 20 to 100 people.", "از ۲۰ به ۱۰۰ نفر افزایش"),
        ({"targets": {"1": "9"}}, "The target for “Interns” falls from 20 to 9 people.", "از ۲۰ به ۹ نفر کاهش"),
        (
            activities(FAIR),
            "The activity “Fair” is added, from 21 December 2024 to 14 January 2025, with a weight of 0%.",
            "فعالیت «نمایشگاه» با وزن ۰٪ برای اجرا از ۱ دی ۱۴۰۳ تا ۲۵ دی ۱۴۰۳ اضافه می‌شود.",
        ),
        (activities(FAIR | {"start": "2025-01-14"}), "is added, on 14 January 2025,", "برای اجرا در ۲۵ دی"),
        (activities(FAIR | {"start": None}), "is added, from approval to 14 January", "از زمان تصویب تا ۲۵ دی"),
        ({"activities": [{"number": 2}]}, "The activity “Internships” is removed.", "فعالیت «کارآموزی» حذف می‌شود."),
        (
            {"indicators": [{"title": "غرفه‌ها", "title_en": "Stands", "target": "4", "unit": "عدد", "unit_en": "m²"}]},
            "The indicator “Interns” is removed. The indicator “Stands” is added, with a target of 4 m².",
            "حذف می‌شود. شاخص «غرفه‌ها» با هدف کمّی ۴ عدد اضافه می‌شود.",
        ),
    ],
)
def test_sentence(plan, payload, english, persian):
    assert english in drafted(plan, payload)
    assert persian in drafted(plan, payload, "text")


def test_new_budget_line(line):
    assert pending().text_en.endswith("people. A budget of 700 rials from Science Park is added.")
    assert pending().text.endswith("۷۰۰ ریال از محل منابع پارک به بودجه برنامه اضافه می‌شود.")


@pytest.mark.parametrize(
    ("amount", "sentence"),
    [
        (200, "The budget from Science Park (in kind; Hall) falls from 3,000 to 200 rials."),
        (0, "The budget of 3,000 rials from Science Park (in kind; Hall) is removed."),
    ],
)
def test_reduction_names_its_line(plan, amount, sentence):
    line = build.funding(plan, institution=plan.lead, kind="in_kind", subject="سالن", subject_en="Hall")
    reduction = {"id": line.pk, "institution": plan.lead_id, "before": 3000, "after": amount}

    assert drafted(plan, {"reductions": [reduction]}) == sentence


def test_other_changes_stay_a_list(plan):
    assert drafted(plan, {"objective": "Exports", "lead": None, "weight": "55"}) == (
        "Objective: Exports; Lead institution from “Science Park” to “—”. The plan’s weight rises from 50% to 55%."
    )


def test_six_changes_are_named(plan):
    text = drafted(plan, activities(*[FAIR] * 8))

    assert text.count("is added") == 6
    assert text.endswith(". There are 2 more changes.")


def test_namesakes_keep_their_number_or_dates(plan):
    plan.activities.update(title_en="Workshop")

    assert drafted(plan, activities(weight="70")).startswith("Weight (Activity 1: Workshop)")
    assert drafted(plan, {"activities": [{"number": 2}]}).startswith("Removed activity: Workshop (")


def test_added_namesake_counts(plan):
    payload = activities(FAIR | {"title_en": "Internships"}, finish="2025-01-14")

    assert drafted(plan, payload).startswith("Finish date (Activity 1: Internships)")


@pytest.mark.parametrize(("change", "replaced"), [({"unit_en": "groups"}, []), ({"title_en": "Hires"}, [1])])
def test_target_of_something_else_does_not_fall(plan, change, replaced):
    text = drafted(plan, {"indicators": [{"number": 1, **change}], "targets": {"1": "4"}, "replaced": replaced})

    assert text.endswith(") from “20” to “4”.")


def test_line_is_not_the_funders_total(plan):
    build.funding(plan, institution=plan.lead, kind="in_kind", subject="Hall")
    line = build.funding(plan, institution=plan.lead)
    reduction = {"id": line.pk, "institution": plan.lead_id, "before": 3000, "after": 200}

    assert "Park (in cash; the line without a stated purpose) falls" in drafted(plan, {"reductions": [reduction]})


def test_equal_lines_of_one_funder_stay_apart(plan):
    cuts = []
    for purpose in ("Hall", "Food"):
        rows = [build.funding(plan, institution=plan.lead, subject=purpose, pledged=rials) for rials in (700, 300)]
        parts = [{"id": row.pk, "amount": row.pledged, "paid": 0} for row in rows]
        cuts += amounts.build_reductions({"institution": plan.lead_id, "pledged": 1000, PARTS: parts}, 500)

    assert drafted(plan, {"reductions": cuts}).count("falls from 1,000 to 500 rials") == 2


def test_edited_text_with_a_shorter_amount_is_refused(editor, plan, line, staff):
    PROPOSED.update(text=pending().text.replace("اضافه می‌شود.", "اضافه می‌شود و دبیرخانه پیگیری کند."))

    amend(editor, plan, budget__0__pledged="1700")

    assert_refused(staff)


def test_blank_values_stay_a_list(plan):
    assert drafted(plan, activities(start=None)).endswith("to “On approval”.")
    assert drafted(plan, activities(FAIR | {"weight": None})).endswith("Weight: Equal share).")


def test_edited_text_with_a_shorter_number_is_refused(editor, plan, staff):
    amend(editor, plan, indicators__0__target="30")
    PROPOSED.update(text_en=pending().text_en.replace("people.", "people, as agreed."))

    amend(editor, plan, indicators__0__target="300")

    assert_refused(staff)


@pytest.fixture(params=["0.10.0", "older", "older and revised"])
def released(request, editor, plan):
    """An open amendment as a release left it. Before 0.10.0 no wording was stored."""
    amend(editor, plan, indicators__0__target="30")
    digest = UNKNOWN_ITEMS if request.param == "older and revised" else items_digest(pending())
    stored = {"phrases": dict.fromkeys(RELEASED_TEXTS.values(), digest)}
    if request.param == "0.10.0":
        stored["wording"] = pending().drafted["wording"] | RELEASED_TEXTS
        stored["phrases"] |= dict.fromkeys([*OPENINGS.values(), *RELEASED_CHANGES.values()], digest)
    PROPOSED.update(drafted=stored, **RELEASED_TEXTS)


def test_released_draft_is_adopted_as_worded(released, staff):
    decision = adopt(staff)

    assert decision.text == RELEASED_TEXTS["text"]
    assert repeats_changes(decision)


def test_released_draft_is_revised(released, editor, plan, staff):
    add_words()

    amend(editor, plan, indicators__0__target="45")

    decision = adopt(staff)
    assert decision.text_en.endswith(": The target for “Interns” rises from 20 to 45 people. The office follows up.")
    assert decision.text.endswith("از ۲۰ به ۴۵ نفر افزایش می‌یابد. دبیرخانه پیگیری کند.")


def test_released_draft_is_carried_over(released, staff):
    carry_over(settle(staff), staff)

    assert adopt(staff).text_en.endswith("rises from 20 to 30 people.")


def test_released_draft_is_withdrawn(released, editor, plan):
    withdraw(editor, plan)

    assert not PROPOSED.exists()


def test_released_phrase_passes_while_true(released, editor, plan, staff):
    PROPOSED.update(text_en=f"Among other things: {RELEASED_CHANGES['text_en']}")

    amend(editor, plan, objective="Exports")

    assert adopt(staff).number


def test_released_phrase_is_refused_once_untrue(released, editor, plan, staff):
    PROPOSED.update(text_en=f"Among other things: {RELEASED_CHANGES['text_en']}")

    amend(editor, plan, indicators__0__target="45")

    assert_refused(staff)
