"""Public pages of market findings."""
