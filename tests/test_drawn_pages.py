"""The comparison of drawn pages sees what a person would, and nothing else."""

import subprocess
import sys

from django.urls import reverse

from tests.drawn_pages import Page, compare
from tests.support.draw_pages import Sender, draw_role

FORM = """<main><h1>Town</h1><form method="post">
<label for="id_town">Town</label><p id="said">Write the town.</p>
<input name="town" id="id_town" aria-describedby="said" required></form></main>"""


def test_a_field_is_kept_with_its_label_and_what_describes_it():
    assert Page(FORM).parts() == [
        "heading  h1 Town",
        "text  Town",
        "text  Town",
        "text  Write the town.",
        "field  town input label=Town | described=Write the town. | required",
    ]


def test_classes_and_white_space_make_no_difference_but_a_lost_description_does(tmp_path, capsys):
    for folder, html in {
        "before": FORM,
        "same": FORM.replace("<p ", '\n  <div class="hint" ').replace("</p>", "</div>"),
        "other": FORM.replace('aria-describedby="said" ', ""),
    }.items():
        (tmp_path / folder).mkdir()
        (tmp_path / folder / "page.txt").write_text("\n".join(Page(html).parts()), encoding="utf-8")

    assert compare(tmp_path / "before", tmp_path / "same") == 0
    assert compare(tmp_path / "before", tmp_path / "other") == 1
    assert "+ field  town input label=Town | required" in capsys.readouterr().out


def test_a_page_is_drawn_with_its_answer_to_an_empty_form(client, db, monkeypatch, tmp_path):
    draw_role(tmp_path, Sender(client, None, monkeypatch), [("trainings:mine", reverse("trainings:mine"))])

    assert {file.name: file.read_text("utf-8").partition("\n")[0] for file in tmp_path.iterdir()} == {
        "trainings-mine.txt": "answer  o",
        "trainings-mine.empty.txt": "answer  r",
        "trainings-mine.form1.txt": "answer  r",
    }


def test_the_command_starts_without_settings():
    assert subprocess.run([sys.executable, "-m", "tests.drawn_pages", "--help"], check=False).returncode == 0
