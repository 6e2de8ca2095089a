"""The admin dashboard: the next meeting, running years, pending tasks and the admin-wide search."""
