"""Members, courses, market and notices through random months, with people who come and go."""

from contextlib import closing

import pytest

from tests.simulation.people.base import Cluster
from tests.simulation.people.caching import CacheChecks
from tests.simulation.people.course_lists import CourseListActions
from tests.simulation.people.courses import CourseActions, JobActions
from tests.simulation.people.erasure import Erasure
from tests.simulation.people.interruptions import Interruptions
from tests.simulation.people.market import MarketActions
from tests.simulation.people.members import MemberActions
from tests.simulation.people.messages import MessageChecks
from tests.simulation.people.modules import ModuleActions
from tests.simulation.people.notices import NoticeActions
from tests.simulation.people.pages import PageChecks
from tests.simulation.people.records import RecordActions
from tests.simulation.running import replay, simulate

pytestmark = pytest.mark.release


class People(
    MemberActions,
    RecordActions,
    NoticeActions,
    MarketActions,
    CourseActions,
    CourseListActions,
    JobActions,
    ModuleActions,
    Erasure,
    Interruptions,
    MessageChecks,
    PageChecks,
    CacheChecks,
    Cluster,
):
    language = "en"
    history_length = 160
    seeds = (74,)  # its history has a joint bid, an offered place, an application and an erasure


@pytest.mark.simulation
def test_people(db):
    statistics = simulate(People)
    assert statistics.done.total() > 0.9 * statistics.steps, "Most steps must be accepted, or nothing is tested."
    assert len(statistics.done) >= 35, "The histories have become too narrow."


@pytest.mark.simulation
def test_each_module_can_be_switched_off_in_a_history(db):
    replay(People, [("switch_a_module_off_for_a_while", number) for number in range(6)])


@pytest.mark.simulation
def test_fuller_lists_are_uploaded(db):
    with closing(People()) as machine:
        machine.focus = "CourseActions"
        for number, name in enumerate(["announce_course", *["upload_fuller_list"] * 3]):
            machine.perform(name, number)
        for name in machine.marked("every"):
            machine.check(name, 0)

        assert machine.statistics.done["upload_fuller_list"] == 3


@pytest.mark.simulation
def test_course_mistakes_are_undone_repeatedly(db):
    mistakes = ["give_up_place", "undo_withdrawal", "cancel_course", "undo_cancellation"]
    with closing(People()) as machine:
        machine.focus = "CourseActions"
        for number, name in enumerate(["announce_course", *["enrol"] * 3, *mistakes * 2, "accept_offered_place"]):
            machine.perform(name, number)
        machine.check("whoever_was_told_hears_of_changes", 0)
        while machine.current("course"):
            machine.perform("wait", 0)
        for name in ["finish_course", *["correct_course_result"] * 3]:
            machine.perform(name, 0)

        done = machine.statistics.done
        assert (done["undo_withdrawal"], done["undo_cancellation"], done["correct_course_result"]) == (2, 2, 3)
