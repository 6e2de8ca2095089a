"""The check of ``make lint`` for templates."""

from django.template.loader import get_template

from deploy.check_templates import problems


def test_a_long_line_is_refused(tmp_path):
    (tmp_path / "short.html").write_text("<p>\n" + "ی" * 120)
    (tmp_path / "long.html").write_text("<p>\n" + "x" * 121)

    assert problems(tmp_path) == ["templates/long.html:2: longer than 120 characters"]


def test_every_template_compiles(settings):
    """Also those that only a rare state includes."""
    folder = settings.BASE_DIR / "templates"
    names = [path.relative_to(folder).as_posix() for path in folder.rglob("*") if path.suffix in {".html", ".txt"}]

    assert [get_template(name) for name in names]
