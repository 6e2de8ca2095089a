"""The market page: what is open, where reported purchases went, and the analysis."""
