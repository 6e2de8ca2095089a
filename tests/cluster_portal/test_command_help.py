"""``cluster-portal help`` answers without starting Django."""

import os
import subprocess
import sys

import pytest
from django.conf import settings

from cluster_portal.command_help import help_text

RUN = "import sys; from cluster_portal.command import main; main(); sys.exit('django.core.management' in sys.modules)"


@pytest.mark.parametrize("word", ["help", "--help", "-h"])
@pytest.mark.parametrize("is_set_up", [False, True])
def test_help_does_not_start_django(tmp_path, word, is_set_up):
    if is_set_up:
        (tmp_path / ".env").write_text("SECRET_KEY=a-key\n")
    environment = {name: value for name, value in os.environ.items() if name not in {"ENV_FILE", "SECRET_KEY"}}
    command = [sys.executable, "-c", RUN, "--folder", str(tmp_path), word]

    done = subprocess.run(command, cwd=settings.BASE_DIR, env=environment, capture_output=True, text=True, check=False)

    assert done.stdout == f"{help_text()}\n"
    assert done.returncode == 0
