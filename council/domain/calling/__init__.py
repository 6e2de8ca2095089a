"""Meeting invitations: recipients, content and replies."""
