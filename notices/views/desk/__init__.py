"""Pages for senders of notices: composing, replies and attendance."""
