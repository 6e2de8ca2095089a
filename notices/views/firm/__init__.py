"""A firm's view of notices, through a personal link or in its account."""
