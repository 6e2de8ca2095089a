"""Check that templates keep to the line limit of the code."""

import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
LONGEST = 120


def problems(templates: Path) -> list[str]:
    """A sentence for each template that is too wide, with its first such line."""
    found = []
    for path in sorted(templates.rglob("*.html")):
        lines = path.read_text(encoding="utf-8").splitlines()
        if too_long := [number for number, line in enumerate(lines, start=1) if len(line) > LONGEST]:
            name = path.relative_to(templates).as_posix()
            found.append(f"templates/{name}:{too_long[0]}: longer than {LONGEST} characters")
    return found


def main() -> int:
    found = problems(ROOT / "templates")
    for problem in found:
        print(problem)
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
