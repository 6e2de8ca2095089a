"""Deprecated import paths. ``compat.moved`` lists them; using one raises a ``DeprecationWarning``.

Each package that lost modules imports this one, so the old paths resolve before Django is configured.
"""

import sys

from compat.aliases import AliasFinder

sys.meta_path.insert(0, AliasFinder())
