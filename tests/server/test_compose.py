"""The Compose file."""

import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


def test_starting_needs_no_registry():
    text = (ROOT / "deploy/compose.yaml").read_text(encoding="utf-8")
    assert re.findall(r"pull_policy: (\w+)", text) == ["never"]
