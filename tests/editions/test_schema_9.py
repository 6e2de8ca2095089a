"""What annual reports say since schema 9, and closing reports since format 4."""

import datetime as dt
import json

import pytest

from actionplans.models import ActionPlan, Verification
from council.models import Cluster, ProgramYear
from council.services import adopt_decision
from editions.documents.closing.content import Content
from editions.documents.interim.reading import state_document
from editions.documents.interim.words import sentences
from editions.documents.outputs.reader import Reader
from editions.documents.outputs.report import cover
from editions.documents.outputs.report.summary import achieved, fell_behind
from editions.domain.closing.document import closing_document
from editions.domain.document import SCHEMA_8
from editions.domain.todo import tasks_of
from editions.models import ClosingReport
from editions.services import begin_edition, freeze_edition, write_note
from handover.services import propose_closing
from tests.council.build_council import ready
from tests.editions.build_editions import publish
from tests.handover import build_handover
from tests.reports.shown import section, shown
from tests.support import build
from tests.support.word_text import Word

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "cheap_files")]
END, OBSTACLE = build.LAST_DAY_1403, "Funding came late"
STOP = f"Action plan 1 of 2024/25, “{'A long title ' * 7}”, is stopped. Reason: the host cancelled."


def closed_plan(percent=95, verified=None):
    """The only plan of the programme's third year. It reported 64 for the first of its two limits."""
    plan = build.plan()
    build.entry(build.activity(plan), percent, END, verified=verified, obstacle=OBSTACLE, corrective_action="Ask")
    build.reading(build.indicator(plan, unit_en="cases", direction="down"), 64)
    build.indicator(plan, direction="down")
    decision = build.adopted_decision(build.agenda_item(build.meeting(state="published", source=build.source())))
    build.approve(plan, decision)
    build.funding(plan, approved=1_000_000, decision=decision)
    for model in (ProgramYear, ActionPlan):
        model.objects.update(state="closed")
    return plan


def stop(plan, text_en=STOP, **fields):
    item = build.agenda_item(plan.year.meetings.get())
    decision = build.adopted_decision(item, text="میزبان لغو کرد.", text_en=text_en, **fields)
    ActionPlan.objects.update(state="stopped", stopped_by=decision, stopped_on=END)


def draft_report():
    return begin_edition(year=ProgramYear.objects.get(), by=build.user())


def published_document():
    edition, by = draft_report(), build.user()
    write_note(edition=edition, kind="unverified", subject="1403", reason="No visit", by=by)
    return json.loads(publish(freeze_edition(edition=edition, by=by)).document)


def current_reader():
    return Reader(state_document(ProgramYear.objects.get(), END), "en")


def closing_of(document):
    return Content([document], closing_document(ClosingReport()))


def reason_outputs(client):
    published_document()
    texts = {"report": section(client.get("/en/progress/1403/editions/1/"), "behind").text}
    texts["plans"] = section(client.get("/en/progress/1403/plans/"), "slipped").text
    texts["summary"] = str(list(fell_behind(current_reader())))
    texts["plan"] = shown(client.get("/en/progress/1403/plans/1/")).text
    for path in ("editions/1/report.docx", "state.docx"):
        texts[path] = Word(client.get(f"/en/progress/1403/{path}").getvalue()).text()
    return texts | {"minutes": sentences(current_reader())}


def test_stop_is_explained_by_its_decision(client):
    stop(closed_plan(verified=95))

    for name, text in reason_outputs(client).items():
        assert STOP in text, name
        assert OBSTACLE not in text.partition("Activities")[0], name
    assert "«میزبان لغو کرد.»" in section(client.get("/progress/1403/editions/1/"), "behind").text


def test_confidential_stop_is_not_quoted(client):
    stop(closed_plan(verified=95), confidential_until=dt.date(2040, 1, 1))

    for name, text in reason_outputs(client).items():
        assert "host cancelled" not in text, name
        assert "No reason was recorded" not in text, name
        assert OBSTACLE not in text.partition("Activities")[0], name


def test_half_translated_stop_is_quoted_in_persian():
    stop(closed_plan(), text_en="It is stopped. Reason: میزبان لغو کرد.")

    assert "«میزبان لغو کرد.»" in str(list(fell_behind(current_reader())))


def test_obstacle_is_not_proposed_for_a_stop():
    plan = closed_plan(40)
    [late] = tasks_of(draft_report())
    stop(plan)
    [stopped] = tasks_of(draft_report())

    assert late.proposed["obstacle"] == OBSTACLE
    assert stopped.proposed == {}


def test_note_comes_before_the_decision(client):
    stop(closed_plan(40))
    write_note(
        edition=draft_report(),
        kind="behind",
        subject="1403/1",
        reason="No host",
        corrective_action="None",
        by=build.user(),
    )
    published_document()

    assert "Reason: No host" in section(client.get("/en/progress/1403/editions/1/"), "behind").text


@pytest.mark.parametrize("percent", [95, 0])
def test_summary_lists_unverified_achievements(percent):
    closed_plan(percent)

    text = str(list(achieved(current_reader())))

    assert "These plans got furthest according to their progress reports, which were not verified:" in text
    assert "Reported 64 (target: at most 100 cases)" in text


def test_summary_starts_with_the_furthest_plan():
    for title, percent in (("Slow", 20), ("Quick", 90)):
        plan = build.plan(weight=50, title=title)
        build.activity(plan, reported=percent)
        build.approve(plan)

    text = str(list(achieved(current_reader())))

    assert text.index("Quick") < text.index("Slow")


def test_work_verified_as_zero_is_no_achievement():
    closed_plan(verified=0)

    assert "got furthest" not in str(list(achieved(current_reader())))


def test_reported_value_stays_in_the_total(client):
    build.reading(closed_plan(verified=95).indicators.get(number=2), 9, verified=9)
    document = published_document()

    assert section(client.get("/en/progress/1403/"), "targets").text == "1 of 2 targets met 1 reported, not verified"
    assert ["Targets met", "1", "of 2; 1 reported, not verified"] in cover.tiles(Reader(document, "en"))
    assert "verified as met: 1 of 2; 1 reported, not verified." in str(closing_of(document).blocks())


def test_newest_counting_reading_is_shown(client):
    indicator = closed_plan().indicators.get(number=1)
    build.reading(indicator, 0, dt.date(2024, 7, 1))
    withdrawn = build.reading(indicator, 640, END)
    Verification.objects.create(reading=withdrawn, verdict="returned", is_undo=True, reason="Typo", by=build.user())

    def text(query=""):
        return section(client.get(f"/en/progress/1403/plans/1/{query}"), "indicators").text

    assert " 64 reported, not verified" in text()
    assert " 0 reported, not verified" in text("?as_of=1403-05-01")
    build.reading(indicator, 30, dt.date(2024, 8, 1), verified=29)
    assert "29 cases (target at most 100) Met" in text()


def test_history_keeps_a_dated_zero(client):
    closed_plan().indicators.filter(number=1).update(baseline_on=build.NOWRUZ_1403)
    page = client.get("/en/progress/1403/plans/1/history/")

    assert "baseline 0 (20 March 2024)" in section(page, "indicator-1").text
    assert "baseline" not in section(page, "indicator-2").text


def test_closing_format_decides_its_wording():
    closed_plan()

    text = str(closing_of(published_document() | {"schema": SCHEMA_8}).blocks())

    assert "Reported 64 (target: at most 100 cases)" in text
    assert "No indicator value was verified, so targets are not counted." in text
    assert "0 of 2" not in text


def test_closing_summary_names_missing_years():
    closed_plan()

    content = closing_of(published_document())

    assert "No annual report has been published for 2022/23 and 2023/24." in str(list(content.summary()))
    assert "Years with data" in str(content.blocks())
    assert "All years" not in str(content.blocks())


def test_only_begun_programme_years_are_missing(time_machine):
    time_machine.move_to("2025-04-10T09:00Z")
    closed_plan()
    document = published_document()

    Cluster.objects.update(first_year=1403, years=3)
    assert closing_of(document).stored["missing_years"] == [1404]
    Cluster.objects.update(handed_over_on=END)
    assert closing_of(document).stored["missing_years"] == []
    assert "All years" in str(closing_of(document).blocks())


@pytest.mark.parametrize(
    ("scores", "expected"),
    [
        ([3, 2, None], "It was signed off by exception. Required criteria met: 1 of 3."),
        ([], "It was signed off by exception, with no required criteria set."),
        ([3], None),
    ],
)
def test_closing_summary_counts_criteria_at_an_exception(facilitator, scores, expected):
    confirmed = {"as_of": build.APPROVAL_DAY, "confirmed_by": closed_plan().approved_by}
    document = published_document()
    for score in scores:
        build_handover.criterion(score, **confirmed)
    build_handover.criterion(4, must_have=False, **confirmed)
    build_handover.duty("accepted")
    decision = ready()
    propose_closing(decision=decision, exception="A private dispute", by=facilitator)
    adopt_decision(decision=decision, by=facilitator)

    content = closing_of(document)

    summary = str(list(content.summary()))
    assert expected in summary if expected else "exception" not in summary
    assert "private" not in str(content.stored)


def test_verifier_and_author_without_a_role_keep_their_old_words_before_schema_9():
    closed_plan(verified=95)
    new = current_reader()
    old = Reader(new.document | {"schema": SCHEMA_8}, "en")

    assert [reader.who({"role": None}) for reader in (old, new)] == ["portal account", "the secretariat"]
    assert "The work that the technical supervisor has verified." in str(list(cover.method(old)))
    assert "The work verified by someone other than its reporter." in str(list(cover.method(new)))
