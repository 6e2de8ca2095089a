"""``cluster-portal``, also as ``python -m cluster_portal_program``.

Only here does this folder come on the path: its apps have plain names, such as ``post`` and ``search``, which other
packages may have too.
"""

import sys
from pathlib import Path


def main() -> None:
    sys.path.insert(0, str(Path(__file__).resolve().parent))
    from cluster_portal.command import main as call  # noqa: PLC0415  (found by the line above)

    call()


if __name__ == "__main__":
    main()
