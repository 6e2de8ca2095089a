"""The public list of a year's annual reports."""

import pytest

from council.models import ProgramYear
from tests.editions import build_editions
from tests.reports.build_year import small_year
from tests.reports.shown import shown
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("cheap_files")]


def test_list_folds_checksums(client):
    made = small_year()
    ProgramYear.objects.filter(year=1403).update(state=ProgramYear.State.CLOSED)
    made.year = ProgramYear.objects.get(year=1403)
    build.verification(made.waiting, percent=80, by=made.supervisor)
    edition = build_editions.frozen(made)
    build_editions.publish(edition)

    main = shown(client.get("/en/progress/1403/editions/")).one("main")

    assert [fold.one("code").text for fold in main.all("details")] == [edition.sha256]
    assert len(main.all("code")) == 1
