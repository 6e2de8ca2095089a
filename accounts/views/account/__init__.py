"""A user's own account pages."""
