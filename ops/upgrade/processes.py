"""Restart the web and worker processes after an upgrade: through systemd, else by telling the operator."""

import os
import shutil
import signal
import subprocess
import time
from collections.abc import Callable

from django.conf import settings

from ops.office import start_command

UNITS = ("cluster-portal-web.service", "cluster-portal-worker.service")
BEGIN_WITHIN = 60  # seconds
LOOK = 0.5
BY_HAND = "Now restart web and worker"


def begin_anew() -> str:
    """Stop web and worker so that systemd restarts them. Returns the result, or instructions for the operator."""
    before = {unit: state_of(unit) for unit in UNITS}
    if any(state.get("WorkingDirectory") != str(settings.DATA_DIR) for state in before.values()):
        start = start_command()  # there is no systemd, or its units are those of another portal
        return f"Now start the portal, after stopping it if it still runs: {start}" if start else f"{BY_HAND}."
    if all(state["MainPID"] == "0" for state in before.values()):
        return "Web and worker are stopped; they can be started now."
    by_root = f"sudo systemctl restart {' '.join(UNITS)}"
    if any(state["MainPID"] == "0" for state in before.values()):
        return f"{BY_HAND}: {by_root}"
    try:
        for state in before.values():
            os.kill(int(state["MainPID"]), signal.SIGTERM)
    except PermissionError, ProcessLookupError:
        return f"{BY_HAND}: {by_root}"
    if not until(lambda: all(is_replaced(state_of(unit), before[unit]) for unit in UNITS)):
        return f"Web and worker were stopped and have not restarted. Check: systemctl status {' '.join(UNITS)}"
    return "Web and worker have restarted."


def state_of(unit: str) -> dict[str, str]:
    """What systemd knows of it; nothing where there is no systemd."""
    program = shutil.which("systemctl")
    if program is None:
        return {}
    command = [program, "show", "--property=WorkingDirectory,ActiveState,MainPID", unit]
    said = subprocess.run(command, capture_output=True, text=True, check=False).stdout  # noqa: S603
    return dict(line.split("=", 1) for line in said.splitlines() if "=" in line)


def is_replaced(now: dict[str, str], before: dict[str, str]) -> bool:
    return now["ActiveState"] == "active" and now["MainPID"] not in {"0", before["MainPID"]}


def until(is_so: Callable[[], bool]) -> bool:
    end = time.monotonic() + BEGIN_WITHIN
    while not is_so():
        if time.monotonic() > end:
            return False
        time.sleep(LOOK)  # systemd waits two seconds before it begins a process again
    return True
