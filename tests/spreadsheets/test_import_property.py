"""However a known table is written, the import stores exactly that table, if need be after a question."""

import random

import pytest

from tests.spreadsheets.importers import Wizard, pledges, stored
from tests.spreadsheets.importing_fixtures import desk
from tests.spreadsheets.random_lists import TABLES, RandomList

__all__ = ["desk"]  # a fixture
pytestmark = [pytest.mark.django_db, pytest.mark.long, pytest.mark.release]
SEEDS = range(15)


@pytest.mark.parametrize("importer", TABLES)
def test_a_table_in_any_combination_of_forms_is_stored_exactly(desk, case, importer):
    known = TABLES[importer]
    for seed in SEEDS:
        with case(seed=seed):
            file = RandomList(known, random.Random(f"{importer} {seed}"))  # noqa: S311  (the same lists at every run)
            wizard = Wizard(desk, importer, file.content(), f"list.{file.ending}")
            truths = {"hidden": "omit"} | ({"unit": str(file.factor)} if file.unit_place == "nowhere" else {})
            for _page in ("layout", "unit", "remarks"):
                to_choose = wizard.document.xpath("//section[@aria-labelledby='choose-title']//select")
                if to_choose:
                    assert [box.get("aria-label") for box in to_choose] == ["یادداشت داخلی"]
                    wizard.press("answer", {to_choose[0].name: ""})
                if importer == "payments" and any("row_words" in name for name in wizard.questions):
                    assert "فوری" in wizard.text()
                    wizard.choose(*["import"] * len(wizard.questions))
                elif "value-row_section_all" in wizard.questions:
                    wizard.choose("import")
                elif wizard.questions:
                    assert all(name.startswith("value-file_") for name in wizard.questions), wizard.text()
                    wizard.choose(*(truths[name.split("_")[1]] for name in wizard.questions))

            wizard.press("write")

            assert (stored(importer), tuple(pledges())) == (known.stored, known.pledges)
