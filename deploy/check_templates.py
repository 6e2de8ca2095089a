"""Check templates for long lines and for duplication that should be an include.

The line limit is that of the code. A duplicate is a run of twelve or more HTML or Django tags that differ only in their
text. Boilerplate (extends, load, block), text-only elements and help pages are ignored. ``python
deploy/check_templates.py repeats`` lists duplicates.
"""

import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
LONGEST = 120
MOST_REPEATS = 10
SHORTEST = 12
PROSE = "admin/help/"
PASSED_OVER = {"extends", "load", "block", "endblock"}
COMMENT = re.compile(r"\{#.*?#\}|\{% comment %\}.*?\{% endcomment %\}", re.DOTALL)
DJANGO = r"\{%.*?%\}|\{\{.*?\}\}"
TAG = re.compile(rf"{DJANGO}|</?[a-zA-Z](?:{DJANGO}|\"(?:{DJANGO}|[^\"])*\"|[^>\"])*>", re.DOTALL)
WORDS = re.compile(r'(?<=translate )"[^"]*"|(?<=_\()"[^"]*"')
TEXT = r"\{% translate [^%]*%\}|\{% blocktranslate [^%]*%\}.*?\{% endblocktranslate %\}"
SAYING = re.compile(rf"<(\w+)\b[^<>{{}}]*>\s*(?:{TEXT})\s*</\1>", re.DOTALL)  # a text-only element


def problems(templates: Path) -> list[str]:
    """A sentence for each template that is too wide, with its first such line."""
    found = []
    for path in sorted(templates.rglob("*.html")):
        lines = path.read_text(encoding="utf-8").splitlines()
        if too_long := [number for number, line in enumerate(lines, start=1) if len(line) > LONGEST]:
            name = path.relative_to(templates).as_posix()
            found.append(f"templates/{name}:{too_long[0]}: longer than {LONGEST} characters")
    return found


def tags(text: str) -> list[tuple[str, int]]:
    """Each tag with its line number, without visible text."""
    for pattern in (COMMENT, SAYING):
        text = pattern.sub(lambda part: "\n" * part[0].count("\n"), text)
    found = [(" ".join(tag[0].split()), text.count("\n", 0, tag.start()) + 1) for tag in TAG.finditer(text)]
    kept = [(tag, line) for tag, line in found if not (tag[:2] == "{%" and tag.split()[1] in PASSED_OVER)]
    return [(WORDS.sub("", tag), line) for tag, line in kept]


def repeats(templates: Path) -> list[str]:
    """A sentence for each block that an earlier template, or an earlier part of the same one, has too."""
    first: dict[tuple[str, ...], tuple[str, int, int]] = {}
    found = []
    for path in sorted(templates.rglob("*.html")):
        name = path.relative_to(templates).as_posix()
        if name.startswith(PROSE):
            continue
        row = tags(path.read_text(encoding="utf-8"))
        is_repeated = False
        for start in range(len(row) - SHORTEST + 1):
            was_repeated = is_repeated
            line = row[start][1]
            block = tuple(tag for tag, _line in row[start : start + SHORTEST])
            there, place, its_line = first.setdefault(block, (name, start, line))
            is_repeated = there != name or start >= place + SHORTEST
            if is_repeated and not was_repeated:
                found.append(f"templates/{name}:{line} repeats templates/{there}:{its_line}")
    return found


def main(is_asked_for_repeats: bool) -> int:
    again = repeats(ROOT / "templates")
    if is_asked_for_repeats:
        print(*again, f"{len(again)} blocks of tags stand twice.", sep="\n")
        return 0
    found = problems(ROOT / "templates")
    if len(again) > MOST_REPEATS:
        found += [*again, f"{len(again)} blocks of tags stand twice, {MOST_REPEATS} at most: make one an include."]
    print("\n".join(found), end="\n" if found else "")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main("repeats" in sys.argv[1:]))
