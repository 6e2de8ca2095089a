"""The admin menu: its table, and what one request sees of it."""
