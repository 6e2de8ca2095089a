"""What this app registers with lower apps."""
