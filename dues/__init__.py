"""Membership dues and course fees: what is owed and what was paid. No payment gateway and no bookkeeping."""

import compat  # resolves the paths of modules that moved out of this package
