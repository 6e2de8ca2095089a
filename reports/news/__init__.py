"""Public news items: their pages, feed and admin."""
