"""A plan's page in the admin: its figures, tabs and history."""
