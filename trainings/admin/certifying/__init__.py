"""The screen that issues a course's certificates."""
