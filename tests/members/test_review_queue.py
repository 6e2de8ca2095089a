"""What the Applications page shows first."""

from members.models import FirmReview
from tests.members.build_review import application
from tests.simulation.browser import Browser, words_of


def queue(user):
    return Browser(user, lambda: None).open("/en/admin/members/firm/review/")


def test_empty_groups_are_hidden(staff):
    application("کارون")
    assert [words_of(one) for one in queue(staff).tree.xpath("//main//h2")] == ["Membership applications 1"]


def test_checker_starts_with_unchecked(staff, facilitator):
    checked, unchecked = application("کارون"), application("اروند")
    checked.reviews.create(act=FirmReview.Act.CHECKED, by=facilitator, round=checked.round)
    for user, firm in ((staff, checked), (facilitator, unchecked)):
        assert queue(user).tree.xpath("//a[.='Start reviewing']/@href") == [f"/en/admin/members/firm/{firm.pk}/review/"]


def test_sample_is_said_once(staff):
    application("کارون", is_sample=True)
    assert "Sample data" in queue(staff).text
    application("اروند")
    text = queue(staff).text
    assert "Sample data" not in text
    assert text.count("· Sample") == 1
