"""Which firms the cluster reached: visits, gatherings, courses, bids and joint actions."""

import compat  # resolves the paths of modules that moved out of this package
