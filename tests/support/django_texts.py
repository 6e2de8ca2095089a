"""The translatable texts in Django's own source, found as ``make messages`` finds ours."""

import ast
import re
import runpy
from pathlib import Path

import django
from django.conf import settings

DJANGO = Path(django.__file__).parent
ADMIN_TEMPLATES = DJANGO / "contrib/admin/templates"
TOOL = runpy.run_path(str(settings.BASE_DIR / "locale/messages.py"))
SCRIPT_CALL = re.compile(rf"\bn?gettext\(\s*({TOOL['TEXT']})")
PYTHON = ["contrib/admin/**/*.py", "contrib/auth/**/*.py", "core/validators.py", "db/models/**/*.py", "forms/**/*.py"]
# The portal has no usernames, and has a date picker of its own.
UNUSED = ("auth/validators.py", "js/calendar.js", "js/admin/DateTimeShortcuts.js")


def find_files(*patterns):
    paths = [path for pattern in patterns for path in DJANGO.glob(pattern)]
    return [path for path in paths if not path.as_posix().endswith(UNUSED)]


def is_replaced(template):
    """Whether the portal has a template of that name which does not extend Django's."""
    name = template.relative_to(ADMIN_TEMPLATES).as_posix()
    ours = settings.BASE_DIR / "templates" / name
    return ours.exists() and f'extends "{name}"' not in ours.read_text()


def page_texts():
    """Each text as a dict with ``id``, and perhaps ``context`` and ``plural``."""
    templates = [path for path in ADMIN_TEMPLATES.glob("admin/**/*.html") if not is_replaced(path)]
    templates += find_files("forms/templates/**/*.html", "contrib/auth/templates/**/*.html")
    calls = [call for path in find_files(*PYTHON) for call in TOOL["_python_calls"](path)]
    calls += [call for path in templates for call in TOOL["_template_calls"](path)]
    return [dict(zip(TOOL["CALLS"][function], texts, strict=False)) for function, texts in calls]


def script_texts():
    scripts = find_files("contrib/admin/static/admin/js/*.js", "contrib/admin/static/admin/js/admin/*.js")
    return {ast.literal_eval(text) for path in scripts for text in SCRIPT_CALL.findall(path.read_text())}
