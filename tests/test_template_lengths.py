"""The check of ``make lint`` for templates."""

from django.template.loader import get_template

from deploy.check_templates import problems, repeats

ROW = '<tr>\n<th>{% translate "Town" %}</th>\n<td class="n">{{ firm.town }} {% translate "town" %}</td>\n</tr>\n'


def test_a_long_line_is_refused(tmp_path):
    (tmp_path / "short.html").write_text("<p>\n" + "ی" * 120)
    (tmp_path / "long.html").write_text("<p>\n" + "x" * 121)

    assert problems(tmp_path) == ["templates/long.html:2: longer than 120 characters"]


def test_twelve_tags_that_stand_twice_are_told_whatever_their_words(tmp_path):
    other_words = ROW.replace("Town", "City")
    (tmp_path / "a.html").write_text("{% load i18n %}\n" + ROW + other_words)
    (tmp_path / "b.html").write_text(ROW + other_words.replace(' class="n"', ""))
    assert repeats(tmp_path) == []

    (tmp_path / "c.html").write_text("{% extends 'base.html' %}{# rows #}\n" + other_words + ROW)
    assert repeats(tmp_path) == ["templates/c.html:2 repeats templates/a.html:2"]


def test_a_template_that_repeats_itself_is_told(tmp_path):
    (tmp_path / "a.html").write_text(ROW * 2)
    assert repeats(tmp_path) == []

    (tmp_path / "a.html").write_text(ROW * 4)
    assert repeats(tmp_path) == ["templates/a.html:9 repeats templates/a.html:1"]


def test_every_template_compiles(settings):
    """Also those that only a rare state includes."""
    folder = settings.BASE_DIR / "templates"
    names = [path.relative_to(folder).as_posix() for path in folder.rglob("*") if path.suffix in {".html", ".txt"}]

    assert len([get_template(name) for name in names]) > 900
