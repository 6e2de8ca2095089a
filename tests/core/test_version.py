"""One version of the portal, wherever somebody asks for it."""

import re
import subprocess
import sys

import pytest
from django.conf import settings

from core.version import portal_version


def test_the_version_is_a_semantic_one_above_the_last_release():
    assert re.fullmatch(r"\d+\.\d+\.\d+", portal_version())
    assert tuple(map(int, portal_version().split("."))) > (0, 1, 0)


@pytest.mark.parametrize("asked", ["version", "--version"])
def test_the_command_line_gives_the_version_of_the_portal_without_settings(asked):
    answer = subprocess.run(
        [sys.executable, "manage.py", asked],
        cwd=settings.BASE_DIR,
        env={"PATH": "/usr/bin:/bin", "ENV_FILE": "/dev/null"},
        capture_output=True,
        text=True,
        check=True,
        timeout=30,
    )

    assert answer.stdout == f"{portal_version()}\n"


def test_the_foot_of_the_desk_names_the_version_to_staff_alone(client, staff):
    assert portal_version() not in client.get("/").text
    client.force_login(staff)

    assert f"نسخه سامانه: {portal_version()}" in client.get("/admin/").text
    assert portal_version() not in client.get("/admin/council/section/add/?_popup=1").text
