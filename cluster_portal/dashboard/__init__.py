"""The admin dashboard: key figures, plans, pending work, the setup checklist, and search over all lists."""
