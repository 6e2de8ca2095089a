"""The starting file for a new cluster: a commented template or a minimal one."""

import json
import re
from pathlib import Path

from django.utils.translation import get_language

from core import modules
from core.command_name import COMMAND
from persian import jalali

DEFAULTS = Path(__file__).parent / "defaults"


def template_text(language: str | None = None) -> str:
    """The template in the language that is read, for a programme that begins this year."""
    name = "cluster.fa.toml" if (language or get_language()) == "fa" else "cluster.en.toml"
    text = (DEFAULTS / name).read_text(encoding="utf-8").replace("{command}", COMMAND)
    year = jalali.year_of(jalali.today())
    text = re.sub(r"^(first_year = )\d+", rf"\g<1>{year}", text, flags=re.MULTILINE)
    return re.sub(r"^(# handover_due_year = )\d+", rf"\g<1>{year + 2}", text, flags=re.MULTILINE)


def empty_cluster_text(
    *, name: str, province: str, stage: str = "new", first_year: int | None = None, without_modules: bool = False
) -> str:
    """A cluster file with only name and region. Sectors are added later in the admin."""
    values = {
        "name": name,
        "province": province,
        "stage": stage,
        "first_year": first_year or jalali.year_of(jalali.today()),
        "years": 3,
    }
    lines = [f"{key} = {json.dumps(value, ensure_ascii=False)}" for key, value in values.items()]
    if without_modules:
        lines += ["", "[modules]", *(f"{key} = false" for key in modules.all_off())]
    return "\n".join(["[cluster]", *lines, ""])


def write_new(path: Path, text: str) -> None:
    """Raises FileExistsError: what somebody filled in is never overwritten."""
    with path.open("x", encoding="utf-8") as file:
        file.write(text)
